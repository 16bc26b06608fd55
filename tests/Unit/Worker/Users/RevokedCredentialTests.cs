using System.Net;
using System.Security.Cryptography;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Users.Rotations;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Unit.Worker.Users.Rotations.RotationFixture;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>Tests that no recreated user and no restored Secret gives a revoked credential its access back.</summary>
public sealed class RevokedCredentialTests
{
    private const string Provided = ""","password":{"secretKeyRef":{"name":"provided","key":"password"} }""";

    private readonly RotationFixture _fixture = new();

    private UserFixture Users => _fixture.Users;

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    [InlineData("5m", true)]
    public void Recreated_user_gives_no_earlier_certificate_its_ACLs(string? gracePeriod, bool restoresSecret) =>
        _fixture.Run(User(Mtls, gracePeriod), async () =>
        {
            List<string> revoked = [(await _fixture.ReadLoginAsync()).Name];
            Assert.Equal(["checkout"], revoked);
            for (var round = 0; round < 2; round++)
            {
                await _fixture.RotateAsync($"round-{round}");
                revoked.Add((await _fixture.ReadLoginAsync()).Name);
                var saved = await SaveSecretAsync();
                await DeleteUserAsync();

                await RecreateAsync(restoresSecret ? saved : null);

                var login = await _fixture.ReadLoginAsync();
                Assert.DoesNotContain(login.Name, revoked);
                Assert.Equal([login.Name], await _fixture.NamesInKafkaAsync());
                Assert.True(await _fixture.WorksAsync(login));
                Assert.Null(await _fixture.PlanAsync());
            }
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Certificate_stays_revoked_in_a_rebuilt_cluster_that_has_its_CA(bool hasProvidedCa) =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await RebuildAsync(hasProvidedCa);

            await _fixture.ApplyAsync();

            var login = await _fixture.ReadLoginAsync();
            Assert.Equal(hasProvidedCa, login.Name != "checkout");
            Assert.Equal([login.Name], await _fixture.NamesInKafkaAsync());
        });

    [Fact]
    public void Certificate_stays_revoked_after_a_rebuild_that_restores_a_history_in_the_spec() =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await RebuildAsync(hasProvidedCa: true);
            await RestoreRecordAsync(json =>
            {
                json["spec"]!["history"] = json["history"]!.GetValue<string>();
                json.Remove("history");
            });

            await _fixture.ApplyAsync();

            Assert.NotEqual("checkout", (await _fixture.ReadLoginAsync()).Name);
            Assert.DoesNotContain("checkout", await _fixture.NamesInKafkaAsync());
        });

    [Fact]
    public void Certificate_stays_revoked_after_a_generated_CA_has_replaced_the_provided_one() =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await RebuildAsync(hasProvidedCa: false);
            var ca = CertificateAuthority.Create("orders clients CA v2", TimeSpan.FromDays(1000), Users.Now);
            await WriteClientsCaAsync(ca);

            await _fixture.ApplyAsync();

            Assert.NotEqual("checkout", (await _fixture.ReadLoginAsync()).Name);
        });

    [Fact]
    public void Certificate_stays_revoked_after_a_rotation_back_to_the_first_CA() =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            var first = CertificateAuthority.Create("orders clients CA v1", TimeSpan.FromDays(1000), Users.Now);
            await DeleteUserAsync();
            await RebuildAsync(hasProvidedCa: false);
            await Users.WaitAsync(600);
            await WriteClientsCaAsync(first);

            await _fixture.ApplyAsync();

            Assert.NotEqual("checkout", (await _fixture.ReadLoginAsync()).Name);
        });

    [Theory]
    [InlineData("saved clients CA", 0)]
    [InlineData("orders clients CA v1", 30)]
    public void Certificate_stays_revoked_while_a_provided_CA_outlasts_its_annotation(string name, int ageInDays) =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await RebuildAsync(hasProvidedCa: false);
            var ca = CertificateAuthority.Create(name, TimeSpan.FromDays(1000), Users.Now.AddDays(-ageInDays));
            var data = new JsonObject
            {
                ["ca.crt"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(ca.CertificatesPem)),
                ["ca.key"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(ca.Key.Reveal())),
            };
            await Users.PatchAsync(
                new ObjectKey(ResourceType.Secrets, "streaming", "orders-clients-ca-key"),
                new JsonObject { ["data"] = data }.ToJsonString()
            );

            await _fixture.ApplyAsync();

            Assert.NotEqual("checkout", (await _fixture.ReadLoginAsync()).Name);
        });

    [Theory]
    [InlineData("scram-sha-512")]
    [InlineData("scram-sha-512,keep-certificate")]
    public void Deletion_leaves_a_certificate_to_a_password_only_with_consent(string consent) =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            var json = User(Scram, gracePeriod: null).Manifest.ToNode();
            json["metadata"]!["name"] = "renamed";
            json["metadata"]!["annotations"] = new JsonObject
            {
                ["gitopskafka.io/approve"] = $"authentication={consent} until 2099-01-01",
            };
            json["spec"]!["userName"] = "checkout";
            var successor = World.Desired(json.ToJsonString());
            await Users.ApplyObjectAsync(successor.Manifest);

            await Users.RunWithLoopsAsync(async _ =>
            {
                await Users.DeleteAsync(UserFixture.User);
                await Users.WaitAsync(5);
            });
            var outcome = await Users.ApplyAsync(successor);

            var history = Assert.Single(await ListRecordsAsync()).At("history")!.Value.GetString();
            if (consent == Scram)
            {
                OutcomeAssert.Rejected("CredentialRevoked", outcome);
                Assert.Empty(await _fixture.NamesInKafkaAsync());
            }
            else
            {
                Assert.IsType<Outcome.Applied>(outcome);
                Assert.Contains("\"hasFormerCertificate\":true", history);
            }
        });

    [Fact]
    public void Password_cannot_take_the_name_of_a_certificate_from_before_a_rebuild() =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await RebuildAsync(hasProvidedCa: true);

            OutcomeAssert.Rejected("CredentialRevoked", await Users.ApplyAsync(User(Scram, gracePeriod: null)));

            var stalled = (await Users.FindAsync(UserFixture.User))!.FindTrueCondition("Stalled");
            Assert.Contains($"{Assert.Single(await ListRecordsAsync()).Key}", stalled?.Message);
            Assert.Empty(await _fixture.NamesInKafkaAsync());
        });

    [Fact]
    public void Recreated_user_without_graceful_rotation_gets_a_new_name_in_a_rotation() =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await DeleteUserAsync();
            await _fixture.ApplyAsync();
            var (login, key) = (await _fixture.ReadLoginAsync(), (await SaveSecretAsync()).At("data", "user.key"));

            await _fixture.RotateAsync("2027-01");

            Assert.False(await _fixture.WorksAsync(login));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
            Assert.NotEqual($"{key}", $"{(await SaveSecretAsync()).At("data", "user.key")}");
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(Mtls, null)]
    [InlineData(Mtls, "5m")]
    [InlineData(Scram, null)]
    [InlineData(Scram, "5m")]
    public void Rebuild_with_the_newest_Secret_keeps_the_clients_working(string type, string? gracePeriod) =>
        _fixture.Run(User(type, gracePeriod), async () =>
        {
            await DeleteUserAsync();
            await _fixture.ApplyAsync();
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            var (login, saved) = (await _fixture.ReadLoginAsync(), await SaveSecretAsync());
            await DeleteUserAsync();
            await DeleteRecordsAsync();

            await RecreateAsync(saved);

            Assert.True(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    [InlineData("5m", true)]
    public void Restored_password_is_not_set_although_Kafka_has_none(string? gracePeriod, bool wasRotated) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            var (leaked, saved) = (await Users.GetPasswordAsync(), await SaveSecretAsync());
            if (wasRotated)
                await _fixture.RotateAsync("leak");
            await DeleteUserAsync();

            await RecreateAsync(saved);

            Assert.False(Accepts(leaked));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Restored_provided_password_is_not_taken_for_a_new_one(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod, extra: Provided), async () =>
        {
            await ProvideAsync("second");
            await _fixture.RotateAsync("leak");
            await _fixture.EndGracePeriodAsync();

            await ProvideAsync("first");
            var outcome = await Users.ApplyAsync(User(Scram, gracePeriod, "payments", Provided));

            Assert.False(Accepts("first"));
            Assert.True(Accepts("second"));
            OutcomeAssert.Rejected("CredentialRevoked", outcome);
            var records = await Users.Api.ListAsync(ResourceType.KafkaOperations, null, null, default);
            Assert.All(records.Items, record =>
                Assert.DoesNotContain("first", record.Json.GetRawText(), StringComparison.Ordinal)
            );
            await ProvideAsync("third");
            await _fixture.RotateAsync("restored");
            Assert.True(Accepts("third"));
        });

    /// <summary>The state is that of an etcd snapshot from before the worker applied the provided password.</summary>
    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    public void Provided_password_does_not_replace_one_that_Kubernetes_does_not_know(
        string? gracePeriod,
        bool isSecretLost
    ) => _fixture.Run(User(Scram, gracePeriod, extra: Provided), async () =>
        {
            await ProvideAsync("leaked");
            await Users.RotateAsync("2027-01");
            await Users.Kafka.SetPasswordAsync("checkout", new Password("current"), 4099, default);
            if (isSecretLost)
                await Users.DeleteAsync(UserFixture.Secret);

            await using var worker = Users.CreateWorker();
            var outcome = await ApplyWithAsync(worker, "restored");
            await ApplyWithAsync(worker, "retry");

            Assert.False(Accepts("leaked"));
            Assert.True(Accepts("current"));
            OutcomeAssert.Rejected("PasswordOutdated", outcome);
            await ProvideAsync("new");
            Assert.IsType<Outcome.Applied>(await ApplyWithAsync(worker, "resolved"));
            Assert.True(Accepts("new"));
        });

    [Theory]
    [InlineData("", false)]
    [InlineData("", true)]
    [InlineData(Provided, false)]
    [InlineData(Provided, true)]
    public void Restored_pending_password_is_not_set_after_its_revocation(string password, bool losesRecords) =>
        _fixture.Run(User(Scram, gracePeriod: null, extra: password), async () =>
        {
            await ProvideAsync("second");
            await _fixture.RotateAsync("2027-01");
            var (leaked, saved) = (await Users.GetPasswordAsync(), await SaveSecretAsync());
            await DeleteUserAsync();
            await ProvideAsync("third");
            await _fixture.ApplyAsync();
            if (losesRecords)
                await DeleteRecordsAsync();

            await ProvideAsync("second");
            await RestoreSecretAsync(saved);
            await Users.ApplyAsync(User(Scram, gracePeriod: null, "payments", password));

            Assert.False(Accepts(leaked));
        });

    [Fact]
    public void Worker_that_confirmed_a_password_does_not_set_it_again_without_a_login() =>
        _fixture.Run(User(Scram, gracePeriod: null, extra: Provided), async () =>
        {
            Users.WorkerKafka = new UnreachableListener(Users.Kafka);
            await using var worker = Users.CreateWorker();
            await ProvideAsync("second");
            await Users.RotateAsync("2027-01");
            Assert.IsType<Outcome.Applied>(await ApplyWithAsync(worker, "rotation"));
            await Users.Kafka.SetPasswordAsync("checkout", new Password("third"), 4097, default);

            await Users.RotateAsync("2027-02");
            var outcome = await ApplyWithAsync(worker, "restored");

            Assert.True(Accepts("third"));
            Assert.Equal("PasswordUnverified", Assert.IsType<Outcome.Failed>(outcome).Reason);
        });

    [Theory]
    [InlineData(null, "")]
    [InlineData(null, Provided)]
    [InlineData("5m", Provided)]
    public void Rotation_finishes_after_a_crash_at_any_write(string? gracePeriod, string password)
    {
        var crashes = 0;
        for (var point = 0; crashes == point; point++)
        {
            var fixture = new RotationFixture();
            var (remaining, isAfterWrite) = (point / 2, point % 2 == 1);
            void Crash(string write)
            {
                if (remaining-- != 0)
                    return;
                crashes++;
                throw new SimulatedCrashException(write);
            }

            fixture.Run(User(Scram, gracePeriod, extra: password), async () =>
            {
                var before = await fixture.ReadLoginAsync();
                await fixture.WriteSecretAsync("provided", ("password", "second"));
                await fixture.Users.RotateAsync("2027-01");
                await Record.ExceptionAsync(() => fixture.Users.ApplyAsync(fixture.Desired, Crash, isAfterWrite));

                await fixture.ApplyAsync();

                Assert.NotEqual(before.Password, await fixture.Users.GetPasswordAsync());
                Assert.True(await fixture.WorksAsync(await fixture.ReadLoginAsync()));
                Assert.Null(await fixture.PlanAsync());
            });
        }

        Assert.InRange(crashes, 4, 40);
    }

    [Fact]
    public void Recreated_user_can_keep_its_provided_password() =>
        _fixture.Run(User(Scram, gracePeriod: null, extra: Provided), async () =>
        {
            await DeleteUserAsync();

            await _fixture.ApplyAsync();

            Assert.True(Accepts("first"));
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(null, null)]
    [InlineData("spec", "history")]
    [InlineData("status", "state")]
    public void History_survives_a_restore_without_the_status_and_an_upgrade(string? oldPart, string? oldField) =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            var (leaked, saved) = (await Users.GetPasswordAsync(), await SaveSecretAsync());
            await _fixture.RotateAsync("leak");
            await RestoreRecordAsync(json =>
            {
                if (oldPart != "status")
                    json.Remove("status");
                if (oldPart is not null && json.Remove("history", out var history))
                    json[oldPart]![oldField!] = history!.GetValue<string>();
            });

            await _fixture.RunLoopsAsync(seconds: 5);
            await _fixture.RotateAsync("restored");
            await Users.Kafka.RemovePasswordAsync("checkout", default);
            await RestoreSecretAsync(saved);
            await _fixture.ApplyAsync(User(Scram, gracePeriod: null, extra: ""","iterations":8192"""));
            await ProvideAsync(leaked);
            var outcome = await Users.ApplyAsync(User(Scram, gracePeriod: null, extra: Provided));

            OutcomeAssert.Rejected("CredentialRevoked", outcome);
            Assert.False(Accepts(leaked));
        });

    [Fact]
    public void Invalid_record_does_not_keep_a_deleted_user_in_Kafka() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            await _fixture.RotateAsync("leak");
            await RestoreRecordAsync(json => json["spec"]!["resource"] = "invalid");

            await Users.RunWithLoopsAsync(async _ =>
            {
                await Users.DeleteAsync(UserFixture.User);
                await Users.WaitAsync(5);
                Assert.Empty(await _fixture.NamesInKafkaAsync());
                Assert.NotNull(await Users.FindAsync(UserFixture.Secret));

                await DeleteRecordsAsync();
                await Users.WaitAsync(120);
            });

            Assert.Null(await Users.FindAsync(UserFixture.User));
            Assert.Single(await ListRecordsAsync());
        });

    [Theory]
    [InlineData("TheQuickBrownFoxJumpsOverADog123", 4096)]
    [InlineData("summer-2027", 210_000)]
    public void Fingerprint_is_at_least_as_slow_as_that_of_SCRAM(string password, int expectedIterations)
    {
        var chosen = new Password(password);

        var history = new UserHistory().WithPassword(chosen);

        Assert.Equal([Fingerprint(expectedIterations)], history.Passwords);
        Assert.True(history.HasPassword(chosen));
        var recreated = history with { Passwords = [], LastProvided = Fingerprint(expectedIterations) };
        Assert.False(recreated.WithProvided(chosen).HasPassword(chosen));

        string Fingerprint(int iterations) =>
            Convert.ToHexStringLower(
                Rfc2898DeriveBytes.Pbkdf2(
                    chosen.Reveal(),
                    Encoding.UTF8.GetBytes(history.Salt),
                    iterations,
                    HashAlgorithmName.SHA512,
                    16
                )
            );
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    [InlineData("5m", true)]
    public void Password_whose_Secret_was_deleted_first_is_not_set_again(string? gracePeriod, bool wasReplaced) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            var (leaked, saved) = (await Users.GetPasswordAsync(), await SaveSecretAsync());
            await Users.DeleteAsync(UserFixture.Secret);
            if (wasReplaced)
            {
                await _fixture.RunLoopsAsync(seconds: 5);
                await _fixture.ApplyAsync();
            }

            await DeleteUserAsync();

            await RecreateAsync(saved);

            Assert.False(Accepts(leaked));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    [InlineData("5m", true)]
    public void Recreated_user_gets_back_a_password_that_Kafka_has_lost(string? gracePeriod, bool rotates) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await DeleteUserAsync();
            await _fixture.ApplyAsync();
            if (rotates)
            {
                await _fixture.RotateAsync("2027-01");
                await _fixture.EndGracePeriodAsync();
            }

            var login = await _fixture.ReadLoginAsync();
            await Users.Kafka.RemovePasswordAsync(login.Name, default);

            await Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);

            Assert.True(await _fixture.WorksAsync(login));
        });

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("5m", false)]
    public void Provided_password_of_a_deleted_user_is_revoked_by_the_next_one(
        string? gracePeriod,
        bool isSecretLost
    ) => _fixture.Run(User(Scram, gracePeriod, extra: Provided), async () =>
        {
            if (isSecretLost)
                await Users.DeleteAsync(UserFixture.Secret);
            await DeleteUserAsync();
            await ProvideAsync("second");
            await _fixture.ApplyAsync();

            await ProvideAsync("first");
            var outcome = await Users.ApplyAsync(User(Scram, gracePeriod, "payments", Provided));

            Assert.False(Accepts("first"));
            Assert.True(Accepts("second"));
            OutcomeAssert.Rejected("CredentialRevoked", outcome);
        });

    [Theory]
    [InlineData(Scram, true)]
    [InlineData(Scram, false)]
    [InlineData(null, true)]
    [InlineData(null, false)]
    public void User_of_another_type_does_not_get_the_name_of_a_revoked_certificate(string? type, bool isRecreated) =>
        _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("leak");
            await _fixture.EndGracePeriodAsync();
            if (isRecreated)
                await DeleteUserAsync();

            var user = User(type, gracePeriod: null);
            OutcomeAssert.Rejected("CredentialRevoked", await Users.ApplyAsync(user));
            OutcomeAssert.Rejected("CredentialRevoked", await Users.ApplyAsync(user));

            Assert.DoesNotContain("checkout", await _fixture.NamesInKafkaAsync());
            await DeleteRecordsAsync();
            await _fixture.ApplyAsync(user);
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void User_cannot_be_named_like_a_revoked_certificate_of_another_user(string type) =>
        _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("leak");
            var revoked = (await _fixture.ReadLoginAsync()).Name;
            await DeleteUserAsync();

            var namesake = World.User(
                $$"""
                "userName": "{{revoked}}", "authentication": {"type": "{{type}}"},
                "acls": [{"resource": {"type": "topic", "name": "payments"}, "operations": ["Read"]}]
                """
            );

            OutcomeAssert.Rejected("CredentialRevoked", await Users.ApplyAsync(namesake));
            Assert.Empty(await _fixture.NamesInKafkaAsync());
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(null)]
    public void Deletion_revokes_the_certificate_from_before_a_change_of_type(string? type) =>
        _fixture.Run(User(Mtls, gracePeriod: null), async () =>
        {
            await _fixture.ApplyAsync(User(type, gracePeriod: null));
            await DeleteUserAsync();

            await _fixture.ApplyAsync(User(Mtls, gracePeriod: null));

            Assert.DoesNotContain("checkout", await _fixture.NamesInKafkaAsync());
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Fact]
    public void Password_cannot_take_a_revoked_name_while_the_cluster_has_no_mTLS_listener() =>
        _fixture.Run(User(Mtls), async () =>
        {
            await DeleteUserAsync();
            var cluster = ResourceKinds.ObjectOf(((KafkaUser)_fixture.Desired.Value).ClusterKey);
            var listeners = (await Users.FindAsync(cluster))!.At("spec", "listeners")!.Value;
            await Users.PatchAsync(cluster, $$"""{"spec": {"listeners": [{{listeners[0].GetRawText()}}]} }""");

            OutcomeAssert.Rejected("CredentialRevoked", await Users.ApplyAsync(User(Scram, gracePeriod: null)));
        });

    [Fact]
    public void Ready_user_keeps_the_name_of_a_revoked_certificate() => _fixture.Run(User(Mtls), async () =>
        {
            await DeleteUserAsync();
            var record = Assert.Single(await ListRecordsAsync());
            await DeleteRecordsAsync();
            await _fixture.ApplyAsync(User(Scram, gracePeriod: null));
            var json = record.ToNode();
            json["metadata"] = new JsonObject { ["name"] = record.Key.Name, ["namespace"] = record.Key.Namespace };
            await Users.Api.ApplyAsync(KubeObject.Of(ResourceType.KafkaOperations, json), new("velero"), default);

            await _fixture.ApplyAsync(User(Scram, gracePeriod: null, "payments"));

            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync(), "payments"));
        });

    [Theory]
    [InlineData(Scram, null)]
    [InlineData(Mtls, "5m")]
    public void Denied_write_of_the_history_fails_the_change(string type, string? gracePeriod) =>
        _fixture.Run(User(type, gracePeriod), async () =>
        {
            var before = await _fixture.ReadLoginAsync();
            await Users.RotateAsync("leak");
            if (gracePeriod is not null)
            {
                await _fixture.ApplyAsync();
                await _fixture.RunLoopsAsync();
            }

            await Users.ApplyAsync(_fixture.Desired, ExceedQuota);

            Assert.False((await Users.FindAsync(UserFixture.User))!.IsConditionTrue("Ready"));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
            Assert.Equal(gracePeriod is null, await _fixture.WorksAsync(before));
            await _fixture.ApplyAsync();
            Assert.False(await _fixture.WorksAsync(before));
            Assert.Single(await ListRecordsAsync());

            static void ExceedQuota(string write)
            {
                if (write.Contains("KafkaOperation", StringComparison.Ordinal))
                    throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "exceeded quota");
            }
        });

    [Theory]
    [InlineData(null)]
    [InlineData("5m")]
    public void Revoked_password_with_a_later_revision_stalls_a_recreated_user(string? gracePeriod) =>
        _fixture.Run(User(Scram, gracePeriod), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            var (leaked, saved) = (await Users.GetPasswordAsync(), await SaveSecretAsync());
            await DeleteUserAsync();
            await _fixture.ApplyAsync();
            var login = await _fixture.ReadLoginAsync();

            await Users.RunWithLoopsAsync(async _ =>
            {
                await Users.WaitAsync(5);
                await RestoreSecretAsync(saved);
                await Users.WaitAsync(70);
            });

            Assert.Equal(
                "PasswordOutdated",
                (await Users.FindAsync(UserFixture.User))!.FindTrueCondition("Stalled")?.Reason
            );
            OutcomeAssert.Rejected("PasswordOutdated", await Users.ApplyAsync(User(Scram, gracePeriod, "payments")));
            Assert.True(Users.Accepts(login.Name, login.Password!));
            Assert.False(Accepts(leaked));
            await _fixture.RotateAsync("2027-02");
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Fact]
    public void Revert_of_an_interrupted_rename_to_a_leftover_Secret_keeps_the_current_password() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            var json = (await SaveSecretAsync()).ToNode();
            var metadata = json["metadata"]!.AsObject();
            foreach (var field in new[] { "uid", "resourceVersion", "managedFields", "creationTimestamp" })
                metadata.Remove(field);
            metadata["name"] = "login";
            var leftover = KubeObject.Of(ResourceType.Secrets, json);
            await Users.Api.ApplyAsync(leftover, new(MetadataKeys.FieldManager), default);
            await _fixture.RotateAsync("leak");
            var current = await _fixture.ReadLoginAsync();
            var renamed = _fixture.Desired.Manifest.ToNode();
            renamed["spec"]!["secret"] = new JsonObject { ["name"] = "login" };
            Assert.IsType<SimulatedCrashException>(
                await Record.ExceptionAsync(() => Users.ApplyAsync(World.Desired(renamed.ToJsonString()), Crash))
            );

            var resource = new TrackedResource(UserFixture.User);
            resource.Assume(await Users.FindAsync(UserFixture.User));
            await using var worker = Users.CreateWorker();
            var revert = ChangeRequests.Of(_fixture.Desired, "revert", ChangeOperation.Update);
            await worker
                .GetRequiredService<ChangeRunner>()
                .ApplyAsync(revert, _fixture.Desired, resource, default, default);

            Assert.Equal(current, await _fixture.ReadLoginAsync());
            Assert.True(await _fixture.WorksAsync(current));
            Assert.Null(await Users.FindAsync(leftover.Key));

            static void Crash(string write)
            {
                if (write == "apply Secret/streaming/login")
                    throw new SimulatedCrashException(write);
            }
        });

    private bool Accepts(string password) => Users.Accepts(password) || Users.Accepts("checkout_alt", password);

    private Task ProvideAsync(string password) => _fixture.WriteSecretAsync("provided", ("password", password));

    private Task<Outcome> ApplyWithAsync(ServiceProvider worker, string id) =>
        worker.ApplyAsync(ChangeRequests.Of(_fixture.Desired, id, ChangeOperation.Update), _fixture.Desired);

    private Task DeleteUserAsync() =>
        Users.RunWithLoopsAsync(async worker =>
        {
            Assert.IsType<Outcome.Applied>(await Users.PruneAsync(worker));
            await Users.WaitAsync(5);
        });

    private async Task<KubeObject> SaveSecretAsync() => (await Users.FindAsync(UserFixture.Secret))!;

    /// <summary>Creates the user again. A saved Secret is restored before the worker writes its own.</summary>
    private async Task RecreateAsync(KubeObject? saved)
    {
        if (saved is not null)
        {
            await Users.ApplyObjectAsync(_fixture.Desired.Manifest);
            await RestoreSecretAsync(saved);
        }

        await _fixture.ApplyAsync();
    }

    private async Task RestoreSecretAsync(KubeObject saved)
    {
        await Users.DeleteAsync(UserFixture.Secret);
        var json = saved.ToNode();
        var metadata = json["metadata"]!.AsObject();
        foreach (var field in new[] { "uid", "resourceVersion", "managedFields", "creationTimestamp" })
            metadata.Remove(field);
        metadata["ownerReferences"]![0]!["uid"] = JsonValue.Create((await Users.FindAsync(UserFixture.User))!.Uid);
        await Users.Api.ApplyAsync(KubeObject.Of(ResourceType.Secrets, json), new(MetadataKeys.FieldManager), default);
    }

    /// <summary>Returns the histories.</summary>
    private Task<List<KubeObject>> ListRecordsAsync() => Users.ListRecordsAsync(UserOperations.History);

    /// <summary>Replaces the only record with an edited copy, as a backup tool would.</summary>
    private async Task RestoreRecordAsync(Action<JsonObject> edit)
    {
        var record = Assert.Single(await ListRecordsAsync());
        var json = record.ToNode();
        json["metadata"] = new JsonObject { ["name"] = record.Key.Name, ["namespace"] = record.Key.Namespace };
        edit(json);
        await Users.DeleteAsync(record.Key);
        await Users.Api.ApplyAsync(KubeObject.Of(ResourceType.KafkaOperations, json), new("velero"), default);
    }

    /// <summary>Makes the only record one of an earlier cluster ID, restored without its status.</summary>
    private async Task RebuildAsync(bool hasProvidedCa)
    {
        var cluster = ((KafkaUser)_fixture.Desired.Value).ClusterKey;
        await RestoreRecordAsync(json =>
        {
            json["spec"]!["server"] = "earlier";
            json["metadata"]!["name"] = new OperationKey("user-history", "earlier", "checkout", "credentials")
                .Under(cluster)
                .Name;
            json.Remove("status");
        });
        if (!hasProvidedCa)
            return;
        var ca = CertificateAuthority.Create("saved clients CA", TimeSpan.FromDays(1000), Users.Now);
        await _fixture.WriteSecretAsync("saved", ("ca.crt", ca.CertificatesPem), ("ca.key", ca.Key.Reveal()));
        await Users.PatchAsync(
            ResourceKinds.ObjectOf(cluster),
            """{"metadata": {"annotations": {"gitopskafka.io/clients-ca-secret": "saved"} } }"""
        );
    }

    private Task WriteClientsCaAsync(CertificateAuthority ca) =>
        _fixture.WriteSecretAsync("orders-clients-ca-key", ("ca.crt", ca.CertificatesPem), ("ca.key", ca.Key.Reveal()));

    private async Task DeleteRecordsAsync()
    {
        foreach (var record in await ListRecordsAsync())
            await Users.DeleteAsync(record.Key);
    }
}
