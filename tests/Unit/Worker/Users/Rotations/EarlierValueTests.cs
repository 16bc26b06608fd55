using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;
using static GitOpsKafka.Tests.Unit.Worker.Users.Rotations.RotationFixture;

namespace GitOpsKafka.Tests.Unit.Worker.Users.Rotations;

/// <summary>Tests that each value of the annotation rotates once and from its record, whatever a restore loses.</summary>
public sealed class EarlierValueTests
{
    private readonly RotationFixture _fixture = new();

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Earlier_values_survive_the_loss_of_the_status(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            await RotateAsync("second");
            var login = await _fixture.ReadLoginAsync();
            await RemoveStatusAsync();

            await RotateAsync("first");
            await RotateAsync("second");

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login));
            await RotateAsync("third");
            Assert.False(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Value_that_only_the_Secret_has_does_not_rotate_after_a_revert(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            var replaced = await _fixture.ReadLoginAsync();
            await DeleteRecordsAsync();
            await RemoveStatusAsync();
            await RotateAsync("second");
            var login = await _fixture.ReadLoginAsync();

            await RotateAsync("first");

            Assert.NotEqual(replaced, login);
            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Last_value_of_a_deleted_user_does_not_rotate_the_recreated_one(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            await DeleteUserAsync();
            await _fixture.ApplyAsync();
            var login = await _fixture.ReadLoginAsync();

            await RotateAsync("first");

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void User_that_is_recreated_with_its_last_value_reports_it(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RotateAsync("first");
            await DeleteUserAsync();
            await _fixture.Users.ApplyObjectAsync(_fixture.Desired.Manifest);

            await _fixture.RotateAsync("first");

            Assert.Equal("first", (await _fixture.StatusAsync()).Rotation);
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Fact]
    public void Value_of_a_first_credential_is_skipped() => _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await _fixture.Users.ApplyObjectAsync(_fixture.Desired.Manifest);
            await _fixture.RotateAsync("first");
            await _fixture.RotateAsync("second");
            var login = await _fixture.ReadLoginAsync();

            await _fixture.RotateAsync("first");

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.Equal("first Skipped, second Succeeded", await DescribeRecordsAsync());
        });

    [Fact]
    public void New_user_that_comes_with_a_value_keeps_its_own_name()
    {
        var user = World.User(
            """
            "authentication":{"type":"mtls"},
            "acls":[{"resource":{"type":"topic","name":"orders"},"operations":["Write"]}]
            """,
            """{"gitopskafka.io/rotate": "first"}"""
        );
        _fixture.Run(user, async () =>
        {
            Assert.Equal("checkout", (await _fixture.ReadLoginAsync()).Name);
            Assert.Equal("first Skipped", await DescribeRecordsAsync());
        });
    }

    [Theory]
    [InlineData(false, "reported")]
    [InlineData(true, "reported")]
    [InlineData(false, "repaired")]
    [InlineData(false, "interrupted")]
    public void Rotation_revokes_the_certificate_of_a_deleted_Secret(bool wasRotated, string stage) =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            if (wasRotated)
                await _fixture.RotateAsync("first");
            var leaked = await _fixture.ReadLoginAsync();
            await _fixture.Users.DeleteAsync(UserFixture.Secret);
            await _fixture.RunLoopsAsync(seconds: 5);
            Assert.Null((await _fixture.StatusAsync()).CertificateExpiry);
            if (stage == "repaired")
                await _fixture.ApplyAsync();
            if (stage == "interrupted")
                await CrashRotationAsync("leak", before: "apply Secret/");

            await _fixture.RotateAsync("leak");

            await AssertRevokedAsync(leaked, "leak");
        });

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    [InlineData("5m", true)]
    public void Rotation_revokes_a_certificate_that_only_Kafka_shows(string? gracePeriod, bool wasRotated) =>
        _fixture.Run(User(Mtls, gracePeriod), async () =>
        {
            if (wasRotated)
            {
                // The name that replaces a lost certificate is also the first candidate of the next such rotation.
                await _fixture.Users.DeleteAsync(UserFixture.Secret);
                await RotateAsync("first");
            }

            var leaked = await _fixture.ReadLoginAsync();
            await _fixture.Users.DeleteAsync(UserFixture.Secret);
            await RemoveStatusAsync();

            await _fixture.RotateAsync("leak");

            await AssertRevokedAsync(leaked, "leak");
        });

    [Fact]
    public void Secret_loop_records_a_value_that_was_handled_without_a_record() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            await _fixture.RotateAsync("first");
            var login = await _fixture.ReadLoginAsync();
            await DeleteRecordsAsync();

            await _fixture.RunLoopsAsync(seconds: 5);

            Assert.Equal("first Succeeded", await DescribeRecordsAsync());
            Assert.Equal(login, await _fixture.ReadLoginAsync());
        });

    [Theory]
    [InlineData(Scram, null)]
    [InlineData(Scram, "5m")]
    [InlineData(Mtls, null)]
    public void Restore_without_statuses_neither_rotates_nor_stalls_the_user(string type, string? gracePeriod) =>
        _fixture.Run(User(type, gracePeriod), async () =>
        {
            await RotateAsync("first");
            var login = await _fixture.ReadLoginAsync();
            await RestoreRecordWithoutStatusAsync();
            await RemoveStatusAsync();

            await _fixture.ApplyAsync();

            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.Equal("first", (await _fixture.StatusAsync()).Rotation);
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Secret_from_before_a_finished_rotation_is_rotated_again(bool restoresKafka) =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            var leaked = await _fixture.Users.GetPasswordAsync();
            var saved = (await _fixture.Users.FindAsync(UserFixture.Secret))!.ToNode();
            await _fixture.RotateAsync("leak");
            foreach (var field in new[] { "uid", "resourceVersion", "managedFields", "creationTimestamp" })
                saved["metadata"]!.AsObject().Remove(field);
            await _fixture.Users.DeleteAsync(UserFixture.Secret);
            var restored = KubeObject.Of(ResourceType.Secrets, saved);
            await _fixture.Users.Api.ApplyAsync(restored, new(MetadataKeys.FieldManager), default);
            if (restoresKafka)
                await _fixture.Users.Kafka.SetPasswordAsync("checkout", new Password(leaked), 4096, default);

            await _fixture.RunLoopsAsync(seconds: 5);
            var stalled = (await _fixture.Users.FindAsync(UserFixture.User))!.FindTrueCondition("Stalled");
            await _fixture.ApplyAsync();

            Assert.Equal("PasswordOutdated", stalled?.Reason);
            Assert.False(_fixture.Users.Accepts(leaked));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
            Assert.Equal("leak Succeeded", await DescribeRecordsAsync());
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Only_the_rotation_waits_for_its_record(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            var login = await _fixture.ReadLoginAsync();
            await _fixture.Users.RotateAsync("first");

            var outcome = await _fixture.Users.ApplyAsync(User(Scram, gracePeriod, "payments"), write =>
            {
                if (write.Contains("KafkaOperation", StringComparison.Ordinal))
                    throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "exceeded quota");
            });

            Assert.Equal("RecordUnavailable", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(login, "payments"));
            Assert.Null((await _fixture.StatusAsync()).Rotation);
        });

    [Fact]
    public void Replaced_rotation_whose_password_never_reached_Kafka_is_unconfirmed() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            var leaked = await _fixture.ReadLoginAsync();

            await CrashRotationAsync("first", before: "set-password");
            await CrashRotationAsync("second", before: "set-password");

            Assert.True(await _fixture.WorksAsync(leaked));
            Assert.Equal("first Unconfirmed, second Running", await DescribeRecordsAsync());
        });

    [Fact]
    public void Rotation_has_succeeded_when_the_grace_period_of_the_next_one_starts() =>
        _fixture.Run(User(Scram), async () =>
        {
            await _fixture.RotateAsync("first");
            await _fixture.RunLoopsAsync();
            await _fixture.RotateAsync("second");

            var live = (await _fixture.Users.FindAsync(UserFixture.User))!;
            var results = (await _fixture.Users.ListRecordsAsync(RotationOperation.Instance))
                .Select(record => KafkaOperation.Read(record)!)
                .ToDictionary(
                    record => record.Spec.Request,
                    record => RotationOperation.Instance.Conclude(record, live, ObservedState.Unknown)
                );

            Assert.Equal(OperationResult.Succeeded, results["first"]);
            Assert.Null(results["second"]);
        });

    [Fact]
    public void Started_rotation_completes_after_a_revert_to_a_value_with_an_invalid_record() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            await _fixture.RotateAsync("first");
            var replaced = await _fixture.ReadLoginAsync();
            await RestoreRecordWithoutStatusAsync();
            await CrashRotationAsync("second", before: "apply Secret/");
            await _fixture.Users.RotateAsync("first");

            await _fixture.Users.RunWithLoopsAsync(async worker =>
            {
                await _fixture.Users.WaitAsync(5);
                var request = ChangeRequests.Of(_fixture.Desired, "revert", ChangeOperation.Update);
                await worker.ApplyAsync(request, _fixture.Desired);
            });

            Assert.False(await _fixture.WorksAsync(replaced));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    private async Task AssertRevokedAsync(Login leaked, string value)
    {
        var current = await _fixture.ReadLoginAsync();
        Assert.False(await _fixture.WorksAsync(leaked));
        Assert.True(await _fixture.WorksAsync(current));
        Assert.Equal([current.Name], await _fixture.NamesInKafkaAsync());
        Assert.Equal(value, (await _fixture.StatusAsync()).Rotation);
        Assert.Contains($"{value} Succeeded", await DescribeRecordsAsync(), StringComparison.Ordinal);
    }

    /// <param name="before">The start of the description of the write that the worker does not reach.</param>
    private async Task CrashRotationAsync(string value, string before)
    {
        await _fixture.Users.RotateAsync(value);
        await Assert.ThrowsAsync<SimulatedCrashException>(() => _fixture.Users.ApplyAsync(_fixture.Desired, write =>
            {
                if (write.StartsWith(before, StringComparison.Ordinal))
                    throw new SimulatedCrashException(write);
            }));
    }

    private async Task<string> DescribeRecordsAsync()
    {
        var records = await _fixture.Users.ListRecordsAsync(RotationOperation.Instance);
        var lines = records
            .Select(KafkaOperation.Read)
            .Select(record => $"{record!.Spec.Request} {record.Status.Phase}");
        return string.Join(", ", lines.Order(StringComparer.Ordinal));
    }

    private async Task RestoreRecordWithoutStatusAsync()
    {
        var record = Assert.Single(await _fixture.Users.ListRecordsAsync(RotationOperation.Instance));
        var json = record.ToNode();
        json["metadata"] = new JsonObject { ["name"] = record.Key.Name, ["namespace"] = record.Key.Namespace };
        json.Remove("status");
        await DeleteRecordsAsync();
        await _fixture.Users.Api.ApplyAsync(KubeObject.Of(record.Key.Type, json), new("velero"), default);
    }

    private async Task DeleteRecordsAsync()
    {
        foreach (var record in await _fixture.Users.ListRecordsAsync(RotationOperation.Instance))
            await _fixture.Users.DeleteAsync(record.Key);
    }

    private Task DeleteUserAsync() =>
        _fixture.Users.RunWithLoopsAsync(async worker =>
        {
            await _fixture.Users.PruneAsync(worker);
            await _fixture.Users.WaitAsync(5);
            Assert.Null(await _fixture.Users.FindAsync(UserFixture.User));
        });

    private async Task RotateAsync(string value)
    {
        await _fixture.RotateAsync(value);
        await _fixture.EndGracePeriodAsync();
    }

    private async Task RemoveStatusAsync()
    {
        var empty = Of(
            ResourceKinds.Users,
            """{"metadata": {"name": "checkout", "namespace": "streaming"}, "status": {} }"""
        );
        var live = await _fixture.Users.Api.ApplyStatusAsync(
            empty,
            new ApplyOptions(MetadataKeys.StatusManager),
            default
        );
        Assert.Null(live.Status.UserName);
        Assert.Null(live.Status.Rotation);
    }
}
