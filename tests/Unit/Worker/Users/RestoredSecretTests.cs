using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Worker.Users.Rotations;
using static GitOpsKafka.Tests.Unit.Worker.Users.Rotations.RotationFixture;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>Tests users whose Secret and whose credential in Kafka are from different times.</summary>
public sealed class RestoredSecretTests
{
    private const string Provided = ""","password":{"secretKeyRef":{"name":"provided","key":"password"} }""";

    private readonly RotationFixture _fixture = new();

    private UserFixture Users => _fixture.Users;

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Rotation_does_not_set_a_provided_password_that_was_replaced(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod, extra: Provided), async () =>
        {
            await Users.Kafka.SetPasswordAsync("checkout", new Password("second"), 4097, default);
            await Users.RotateAsync("2027-01");

            OutcomeAssert.Rejected("PasswordOutdated", await Users.ApplyAsync(_fixture.Desired));
            Assert.False(Users.Accepts("first"));

            await _fixture.WriteSecretAsync("provided", ("password", "second"));
            await _fixture.RotateAsync("2027-02");
            Assert.Equal("second", await Users.GetPasswordAsync());
            Assert.True(await Users.CanAuthenticateAsync());
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Change_keeps_the_password_from_a_rotation_of_an_earlier_release(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await RemoveRevisionAsync();
            await Users.Kafka.SetPasswordAsync("checkout", new Password("second"), 4096, default);

            await _fixture.ApplyAsync(User(Scram, gracePeriod, topic: "payments"));

            Assert.True(await _fixture.WorksAsync(new Login("checkout", "second"), "payments"));
        });

    [Fact]
    public void Graceful_rotation_of_an_earlier_release_is_reported_and_not_undone() =>
        _fixture.Run(User(Scram), async () =>
        {
            var leaked = await Users.GetPasswordAsync();
            await RemoveRevisionAsync();
            await Users.Kafka.SetPasswordAsync("checkout_alt", new Password("second"), 4096, default);
            await Users.Kafka.RemovePasswordAsync("checkout", default);

            var outcome = await Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);

            OutcomeAssert.Rejected("PasswordOutdated", outcome);
            Assert.True(Users.Accepts("checkout_alt", "second"));
            Assert.False(Users.Accepts(leaked));

            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
            Assert.False(Users.Accepts(leaked));
        });

    [Theory]
    [InlineData(null, "")]
    [InlineData(null, Provided)]
    [InlineData("5m", "")]
    [InlineData("5m", Provided)]
    public void New_iteration_count_does_not_bring_back_a_replaced_password(string? gracePeriod, string password) =>
        _fixture.Run(User(Scram, gracePeriod, extra: password), async () =>
        {
            await RemoveRevisionAsync();
            await Users.Kafka.SetPasswordAsync("checkout", new Password("second"), 4096, default);

            var outcome = await Users.ApplyAsync(User(Scram, gracePeriod, extra: password + ""","iterations":8191"""));

            OutcomeAssert.Rejected("PasswordOutdated", outcome);
            Assert.True(Users.Accepts("second"));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Replaced_password_stalls_the_user_until_it_is_rotated(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await Users.Kafka.SetPasswordAsync("checkout", new Password("second"), 4096, default);

            await _fixture.RunLoopsAsync(seconds: 5);

            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());
            OutcomeAssert.Rejected("PasswordOutdated", await Users.ApplyAsync(_fixture.Desired));
            await _fixture.RotateAsync("2027-01");
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Unreachable_listener_delays_only_a_change_that_sets_the_password_again(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await Users.Kafka.SetPasswordAsync("checkout", new Password("second"), 4096, default);
            Users.WorkerKafka = new UnreachableListener(Users.Kafka);
            await _fixture.ApplyAsync(User(Scram, gracePeriod, topic: "payments"));

            _fixture.Desired = User(Scram, gracePeriod, extra: ""","iterations":8191""");
            var outcome = await Users.ApplyAsync(_fixture.Desired);

            Assert.Equal("PasswordUnverified", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.True(Users.Accepts("second"));
            await _fixture.RotateAsync("2027-01");
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Fact]
    public void Unreachable_listener_with_peers_blocks_a_new_iteration_count() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            var cluster = ResourceKinds.ObjectOf(((KafkaUser)_fixture.Desired.Value).ClusterKey);
            await Users.PatchAsync(
                cluster,
                """
                {"spec": {"listeners": [{"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"},
                  "networkPolicyPeers": [{"ipBlock": {"cidr": "10.0.0.0/8"} }]}]} }
                """
            );
            Users.WorkerKafka = new UnreachableListener(Users.Kafka);

            var outcome = await Users.ApplyAsync(User(Scram, gracePeriod: null, extra: ""","iterations":8192"""));

            Assert.Equal("PasswordUnverified", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.Equal(4096, (await Users.Kafka.DescribeUsersAsync("checkout", default))["checkout"].Iterations);
            Assert.True(await Users.CanAuthenticateAsync());
        });

    [Theory]
    [InlineData(null, "checkout", 4096)]
    [InlineData("5m", "checkout_alt", 4097)]
    public void Unfinished_rotation_gets_a_fresh_password(string? gracePeriod, string name, int iterations) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await Users.RotateAsync("2027-01");
            await Assert.ThrowsAsync<SimulatedCrashException>(() => Users.ApplyAsync(_fixture.Desired, Crash));
            var secret = await Users.FindAsync(UserFixture.Secret);
            var leaked = SecretText.Read(secret, gracePeriod is null ? "password" : "next-password")!;
            await Users.Kafka.SetPasswordAsync(name, new Password("second"), iterations, default);

            await _fixture.ApplyAsync();

            Assert.False(Users.Accepts(name, leaked));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));

            void Crash(string write)
            {
                if (write == $"set-password {name}")
                    throw new SimulatedCrashException(write);
            }
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Edit_of_the_Secret_does_not_replace_the_password(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await Users.PatchAsync(UserFixture.Secret, """{"data": {"password": "ZWRpdGVk"} }""");

            await _fixture.ApplyAsync(User(Scram, gracePeriod, topic: "payments"));
            await _fixture.RunLoopsAsync(seconds: 5);

            Assert.False(Users.Accepts("edited"));
            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());
        });

    [Theory]
    [InlineData(null, true)]
    [InlineData(null, false)]
    [InlineData("5m", true)]
    [InlineData("5m", false)]
    public void Password_that_a_tool_restored_is_set_only_if_Kafka_has_none(string? gracePeriod, bool isEmpty) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            var saved = await Users.GetPasswordAsync();
            var backup = (await Users.FindAsync(UserFixture.Secret))!.Json.GetProperty("data").GetRawText();
            await Users.Kafka.SetPasswordAsync("checkout", new Password("second"), 4096, default);
            if (isEmpty)
                await Users.Kafka.RemovePasswordAsync("checkout", default);

            await Users.PatchAsync(UserFixture.Secret, $$"""{"data": {{backup}} }""");
            await _fixture.ApplyAsync(User(Scram, gracePeriod, topic: "refunds"));
            await _fixture.RunLoopsAsync(seconds: 5);

            Assert.Equal(isEmpty, Users.Accepts(saved));
            Assert.Equal(isEmpty ? null : "PasswordOutdated", await ReadStalledReasonAsync());
        });

    [Fact]
    public void First_generated_password_replaces_an_existing_one_after_a_crash() =>
        Users.Run(async () =>
        {
            var user = User(Scram, gracePeriod: null);
            await Users.Kafka.SetPasswordAsync("checkout", new Password("foreign"), 4096, default);
            Users.ApprovesTakeover = true;
            await Assert.ThrowsAsync<SimulatedCrashException>(() => Users.ApplyAsync(user, Crash));

            Users.ApprovesTakeover = false;
            await _fixture.ApplyAsync(user);

            Assert.True(await Users.CanAuthenticateAsync());

            static void Crash(string write)
            {
                if (write == "set-password checkout")
                    throw new SimulatedCrashException(write);
            }
        });

    [Fact]
    public void New_resource_keeps_a_saved_password_that_an_intact_Kafka_has() =>
        Users.Run(async () =>
        {
            await Users.Kafka.SetPasswordAsync("checkout", new Password("saved"), 4101, default);
            await _fixture.WriteSecretAsync("provided", ("password", "saved"));

            await _fixture.ApplyAsync(User(Scram, gracePeriod: null, extra: Provided));

            Assert.True(Users.Accepts("saved"));
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Odd_iteration_count_of_an_earlier_release_can_be_changed(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            var password = await Users.GetPasswordAsync();
            await Users.Kafka.SetPasswordAsync("checkout", new Password(password), 9999, default);
            await RemoveRevisionAsync();

            await _fixture.ApplyAsync(User(Scram, gracePeriod, extra: ""","iterations":8192"""));

            var users = await Users.Kafka.DescribeUsersAsync("checkout", default);
            Assert.InRange(users["checkout"].Iterations ?? 0, 8192, 8192 + 255);
            Assert.True(Users.Accepts(password));
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Revoked_certificate_does_not_get_its_ACLs_back(bool hasTwoNewerNames) =>
        _fixture.Run(User(Mtls), async () =>
        {
            var acls = (await Users.Kafka.DescribeUsersAsync("checkout", default))["checkout"].Acls;
            await Users.Kafka.AddAclsAsync("checkout_0000000a", acls, default);
            await Users.Kafka.RemoveAclsAsync("checkout", acls, default);
            if (hasTwoNewerNames)
            {
                await Users.Kafka.AddAclsAsync("checkout_0000000b", acls, default);
                OutcomeAssert.Rejected("CertificateOutdated", await RestoreAsync());
                Assert.False(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
                await Users.Kafka.RemoveAclsAsync("checkout_0000000b", acls, default);
            }

            Assert.IsType<Outcome.Applied>(await RestoreAsync());

            Assert.Equal("checkout_0000000a", Assert.Single(await _fixture.NamesInKafkaAsync()));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
            Assert.Null(await _fixture.PlanAsync());

            Task<Outcome> RestoreAsync() => Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);
        });

    [Fact]
    public void Renewal_does_not_hide_the_successor_of_a_certificate() =>
        _fixture.Run(User(Mtls, extra: ""","validityDays":2,"renewalDays":1"""), async () =>
        {
            var user = (KafkaUser)_fixture.Desired.Value;
            var successor = RotationNames.Next(
                user,
                RotationSecrets.Read(user, await Users.FindAsync(UserFixture.Secret))!
            );
            await CopyAclsAsync("checkout", successor);
            await Users.WaitAsync(TimeSpan.FromHours(25).TotalSeconds);

            await _fixture.RunLoopsAsync(seconds: 5);
            await Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);
            await _fixture.EndGracePeriodAsync();

            Assert.Equal(successor, Assert.Single(await _fixture.NamesInKafkaAsync()));
        });

    [Fact]
    public void Successor_of_a_lost_renewal_stalls_the_user_until_it_is_rotated() =>
        _fixture.Run(User(Mtls), async () =>
        {
            await CopyAclsAsync("checkout", "checkout_0000000a");

            await _fixture.RunLoopsAsync(seconds: 5);

            Assert.Equal("CertificateOutdated", await ReadStalledReasonAsync());
            OutcomeAssert.Rejected("CertificateOutdated", await Users.ApplyAsync(_fixture.Desired));
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            Assert.Equal((await _fixture.ReadLoginAsync()).Name, Assert.Single(await _fixture.NamesInKafkaAsync()));
        });

    [Fact]
    public void Rotated_certificate_of_a_recreated_user_stays_revoked() => _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            var revoked = (await _fixture.ReadLoginAsync()).Name;
            await CopyAclsAsync(revoked, "checkout");
            await RemoveAclsAsync(revoked);

            await Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);

            Assert.DoesNotContain(Assert.Single(await _fixture.NamesInKafkaAsync()), new[] { "checkout", revoked });
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Fact]
    public void Certificate_that_was_revoked_early_gets_no_second_grace_period() => _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await RemoveAclsAsync("checkout");

            await Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);

            Assert.Equal((await _fixture.ReadLoginAsync()).Name, Assert.Single(await _fixture.NamesInKafkaAsync()));
            Assert.Null(await _fixture.PlanAsync());
        });

    [Fact]
    public void Empty_Kafka_gets_the_rotated_password_of_the_Secret() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            var password = await Users.GetPasswordAsync();
            await Users.Kafka.RemovePasswordAsync("checkout", default);

            Assert.IsType<Outcome.Applied>(
                await Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore)
            );

            Assert.True(Users.Accepts(password));
            Assert.Null(await _fixture.PlanAsync());
        });

    private async Task CopyAclsAsync(string source, string target) =>
        await Users.Kafka.AddAclsAsync(
            target,
            (await Users.Kafka.DescribeUsersAsync(source, default))[source].Acls,
            default
        );

    private async Task RemoveAclsAsync(string name) =>
        await Users.Kafka.RemoveAclsAsync(
            name,
            (await Users.Kafka.DescribeUsersAsync(name, default))[name].Acls,
            default
        );

    private async Task<string?> ReadStalledReasonAsync() =>
        (await Users.FindAsync(UserFixture.User))!.FindTrueCondition("Stalled")?.Reason;

    /// <summary>Gives the user the status of an earlier release.</summary>
    private async Task RemoveRevisionAsync()
    {
        var live = (await Users.FindAsync(UserFixture.User))!;
        var status = live.ToNode()["status"]!.DeepClone().AsObject();
        Assert.True(status.Remove("passwordRevision"));
        var earlier = live.ToApplyPatch("status", status);
        await Users.Api.ApplyStatusAsync(earlier, new(MetadataKeys.StatusManager), default);
    }
}
