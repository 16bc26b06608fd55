using GitOpsKafka.Tests.Support.Workers;
using static GitOpsKafka.Tests.Unit.Worker.Users.Rotations.RotationFixture;

namespace GitOpsKafka.Tests.Unit.Worker.Users.Rotations;

public sealed class GracefulRotationTests
{
    private readonly RotationFixture _fixture = new();

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Previous_credential_works_until_the_grace_period_ends_and_nothing_is_drift(string type) =>
        _fixture.Run(User(type), async () =>
        {
            var logins = new List<Login> { await _fixture.ReadLoginAsync() };
            foreach (var request in new[] { "2027-01", "2027-02", "2027-03" })
            {
                await _fixture.Users.RotateAsync(request);
                Assert.Equal(ChangeOperation.Update, (await _fixture.PlanAsync())!.Operation);
                await _fixture.ApplyAsync();
                logins.Add(await _fixture.ReadLoginAsync());
                await _fixture.RunLoopsAsync(seconds: 290);

                Assert.Null(await _fixture.PlanAsync());
                Assert.Equal(logins[^2..], await WorkingAsync(logins));
                var status = await _fixture.StatusAsync();
                Assert.Equal(
                    (request, logins[^1].Name, logins[^2].Name),
                    (status.Rotation, status.Credentials!.ActiveUserName, status.Credentials.Previous!.UserName)
                );

                await _fixture.RunLoopsAsync(seconds: 70);
                var revocation = (await _fixture.PlanAsync())!;
                Assert.Equal(ChangeOperation.Update, revocation.Operation);
                Assert.Equal(
                    $"revoke the previous credential of user checkout, which is named {logins[^2].Name}",
                    Assert.Single(revocation.Effects).Describe()
                );
                await _fixture.ApplyAsync();

                Assert.Null(await _fixture.PlanAsync());
                Assert.Equal(logins[^1..], await WorkingAsync(logins));
            }

            Assert.Equal(
                type == Scram ? ["checkout", "checkout_alt"] : [logins[^1].Name],
                await _fixture.NamesInKafkaAsync()
            );
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Enabling_graceful_rotation_keeps_the_credential(string type) =>
        _fixture.Run(User(type, gracePeriod: null), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            var before = (await _fixture.Users.FindAsync(UserFixture.Secret))!;
            Assert.Equal(type == Scram, (await _fixture.StatusAsync()).Credentials is null);

            await _fixture.ApplyAsync(User(type));

            var after = await _fixture.Users.FindAsync(UserFixture.Secret);
            Assert.All(before.At("data")!.Value.EnumerateObject(), file =>
                Assert.Equal(file.Value.GetString(), after!.At("data", file.Name)?.GetString())
            );
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Changed_permissions_apply_to_both_credentials(string type) => _fixture.Run(User(type), async () =>
        {
            var first = await _fixture.ReadLoginAsync();
            await _fixture.RotateAsync("2027-01");

            await _fixture.ApplyAsync(User(type, topic: "payments"));

            Assert.True(await _fixture.WorksAsync(first, "payments"));
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync(), "payments"));
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Manual_change_of_the_previous_name_is_drift_and_is_corrected(string type) =>
        _fixture.Run(User(type), async () =>
        {
            var first = await _fixture.ReadLoginAsync();
            await _fixture.RotateAsync("2027-01");
            await _fixture.Users.Kafka.SetQuotaAsync(
                new QuotaEntity { User = new(first.Name) },
                QuotaLimits.None,
                default
            );

            Assert.Equal(ChangeOperation.Restore, (await _fixture.PlanAsync())!.Operation);
            await _fixture.Users.ApplyAsync(_fixture.Desired, operation: ChangeOperation.Restore);

            Assert.True(await _fixture.WorksAsync(first));
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Second_request_waits_for_the_end_of_the_grace_period(string type) =>
        _fixture.Run(User(type), async () =>
        {
            var first = await _fixture.ReadLoginAsync();
            await _fixture.RotateAsync("2027-01");
            var second = await _fixture.ReadLoginAsync();

            await _fixture.RotateAsync("2027-02");
            Assert.Null(await _fixture.PlanAsync());
            Assert.Equal(second, await _fixture.ReadLoginAsync());

            await _fixture.EndGracePeriodAsync();
            var third = await _fixture.ReadLoginAsync();
            Assert.Equal([second, third], await WorkingAsync([first, second, third]));
            Assert.Equal("2027-02", (await _fixture.StatusAsync()).Rotation);
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Shorter_grace_period_revokes_the_previous_credential_immediately(string type) =>
        _fixture.Run(User(type), async () =>
        {
            var first = await _fixture.ReadLoginAsync();
            await _fixture.RotateAsync("2027-01");
            await _fixture.Users.WaitAsync(2);

            await _fixture.ApplyAsync(User(type, gracePeriod: "0s"));

            Assert.False(await _fixture.WorksAsync(first));
        });

    [Fact]
    public void Disabling_graceful_rotation_keeps_the_first_certificate_revoked() =>
        _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            var rotated = await _fixture.ReadLoginAsync();

            await _fixture.ApplyAsync(User(Mtls, gracePeriod: null));

            Assert.Equal([rotated.Name], await _fixture.NamesInKafkaAsync());
            Assert.Equal(rotated, await _fixture.ReadLoginAsync());
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Disabling_graceful_rotation_returns_a_password_to_the_own_name_without_a_grace_period(bool rotates) =>
        _fixture.Run(User(Scram), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            var rotated = await _fixture.ReadLoginAsync();
            if (rotates)
                await _fixture.Users.RotateAsync("2027-02");

            await _fixture.ApplyAsync(User(Scram, gracePeriod: null));
            var own = await _fixture.ReadLoginAsync();
            Assert.NotNull(await _fixture.PlanAsync());
            await _fixture.ApplyAsync();

            Assert.False(_fixture.Users.Accepts(rotated.Name, rotated.Password!));
            Assert.Equal(["checkout"], await _fixture.NamesInKafkaAsync());
            Assert.True(await _fixture.WorksAsync(own));
            Assert.Null((await _fixture.StatusAsync()).Credentials);
            Assert.Null((await _fixture.Users.FindAsync(UserFixture.Secret))!.Annotation(MetadataKeys.RotatedAt));
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData(Scram, Mtls)]
    [InlineData(Mtls, Scram)]
    [InlineData(Scram, null)]
    [InlineData(Mtls, null)]
    public void Changing_the_type_removes_the_other_names(string type, string? newType) =>
        _fixture.Run(User(type), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            var rotated = await _fixture.ReadLoginAsync();

            await _fixture.ApplyAsync(User(newType, gracePeriod: null));

            var (name, view) = Assert.Single(await _fixture.Users.Kafka.DescribeUsersAsync(null, default));
            Assert.Equal(("checkout", newType == Scram), (name, view.Iterations is not null));
            Assert.False(await _fixture.WorksAsync(rotated));
            Assert.Null(await _fixture.PlanAsync());
        });

    [Fact]
    public void Certificate_that_is_left_over_from_graceful_rotation_is_replaced() =>
        _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.ApplyAsync(User(type: null));

            await _fixture.ApplyAsync(User(Mtls, gracePeriod: null));

            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Deletion_removes_every_name(string type) => _fixture.Run(User(type), async () =>
        {
            await _fixture.RotateAsync("2027-01");

            await _fixture.Users.RunWithLoopsAsync(async worker =>
                Assert.IsType<Outcome.Applied>(await _fixture.Users.PruneAsync(worker))
            );

            Assert.Empty(await _fixture.NamesInKafkaAsync());
        });

    [Fact]
    public void Changed_user_provided_password_goes_through_a_rotation() =>
        _fixture.Run(
            User(Scram, extra: ""","password":{"secretKeyRef":{"name":"provided","key":"password"}}"""),
            async () =>
            {
                await _fixture.WriteSecretAsync("provided", ("password", "second"));

                await _fixture.RotateAsync("2027-01");

                Assert.Equal(new Login("checkout_alt", "second"), await _fixture.ReadLoginAsync());
                Assert.True(await _fixture.WorksAsync(new Login("checkout_alt", "second")));
                Assert.True(await _fixture.WorksAsync(new Login("checkout", "first")));
            }
        );

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Rotation_after_the_loss_of_the_Secret_revokes_every_earlier_credential(string type) =>
        _fixture.Run(User(type), async () =>
        {
            var first = await _fixture.ReadLoginAsync();
            await _fixture.RotateAsync("2027-01");
            var second = await _fixture.ReadLoginAsync();
            await _fixture.EndGracePeriodAsync();
            await _fixture.Users.DeleteAsync(UserFixture.Secret);

            await _fixture.RotateAsync("2027-02");
            await _fixture.EndGracePeriodAsync();

            var third = await _fixture.ReadLoginAsync();
            Assert.Equal([third], await WorkingAsync([first, second, third]));
        });

    [Fact]
    public void Renewed_certificate_keeps_its_name() =>
        _fixture.Run(User(Mtls, extra: ""","validityDays":2,"renewalDays":1"""), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            var (login, expiry) = (await _fixture.ReadLoginAsync(), (await _fixture.StatusAsync()).CertificateExpiry);

            await _fixture.Users.WaitAsync(TimeSpan.FromDays(1).TotalSeconds);
            await _fixture.RunLoopsAsync(seconds: 5);

            Assert.True((await _fixture.StatusAsync()).CertificateExpiry > expiry);
            Assert.Equal(login, await _fixture.ReadLoginAsync());
            Assert.Null(await _fixture.PlanAsync());
        });

    [Theory]
    [InlineData("""{"data": {"username": "YmlsbGluZw=="} }""")]
    [InlineData("""{"metadata": {"annotations": {"gitopskafka.io/previous-user-name": "billing"} } }""")]
    [InlineData("""{"metadata": {"annotations": {"gitopskafka.io/rotated-at": "9999-12-31T23:59:59Z"} } }""")]
    [InlineData("""{"metadata": {"annotations": {"gitopskafka.io/rotated-at": "yesterday"} } }""")]
    public void Edited_Secret_gives_no_access_to_the_name_of_another_user(string patch) =>
        _fixture.Run(User(Scram), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.Users.PatchAsync(UserFixture.Secret, patch);

            await _fixture.RunLoopsAsync(seconds: 5);
            await _fixture.ApplyAsync(User(Scram, topic: "payments"));

            Assert.Equal(["checkout", "checkout_alt"], await _fixture.NamesInKafkaAsync());
            Assert.Null((await _fixture.StatusAsync()).Credentials!.Previous);
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync(), "payments"));
        });

    [Theory]
    [InlineData(Scram)]
    [InlineData(Mtls)]
    public void Secret_keeps_the_credential_while_a_broker_is_behind(string type) =>
        _fixture.Run(User(type), async () =>
        {
            var first = await _fixture.ReadLoginAsync();
            var lagging = new LaggingBroker(_fixture.Users.Kafka);
            _fixture.Users.WorkerKafka = lagging;

            var rotation = _fixture.RotateAsync("2027-01");
            await _fixture.Users.WaitAsync(20);
            Assert.Equal(first, await _fixture.ReadLoginAsync());
            Assert.Equal("CredentialNotPropagated", await ReadyReasonAsync());

            lagging.IsBehind = false;
            await rotation;
            var second = await _fixture.ReadLoginAsync();
            Assert.NotEqual(first, second);
            Assert.Equal([first, second], await WorkingAsync([first, second]));
        });

    [Fact]
    public void Status_confirms_no_revision_that_a_broker_lacks() =>
        _fixture.Run(User(Scram, gracePeriod: null), async () =>
        {
            var previous = new BrokerUserView(HasPassword: true, []) { Iterations = 4096 };
            var lagging = new LaggingBroker(_fixture.Users.Kafka) { View = previous };
            _fixture.Users.WorkerKafka = lagging;

            var rotation = _fixture.RotateAsync("2027-01");
            await _fixture.Users.WaitAsync(20);
            Assert.Equal(0, (await _fixture.StatusAsync()).PasswordRevision);

            lagging.IsBehind = false;
            await rotation;
            Assert.Equal(1, (await _fixture.StatusAsync()).PasswordRevision);
            Assert.True(await _fixture.Users.CanAuthenticateAsync());
        });

    [Fact]
    public void New_user_is_not_ready_while_a_broker_lacks_its_ACLs() =>
        _fixture.Users.Run(async () =>
        {
            var lagging = new LaggingBroker(_fixture.Users.Kafka);
            _fixture.Users.WorkerKafka = lagging;

            var creation = _fixture.ApplyAsync(User(Scram, gracePeriod: null));
            await _fixture.Users.WaitAsync(20);
            Assert.Equal("CredentialNotPropagated", await ReadyReasonAsync());

            lagging.IsBehind = false;
            await creation;
            Assert.Equal("UserReady", await ReadyReasonAsync());
            Assert.True(await _fixture.Users.CanAuthenticateAsync());
        });

    [Fact]
    public void User_with_a_rotated_certificate_becomes_ready_after_losing_its_status() =>
        _fixture.Run(User(Mtls), async () =>
        {
            await _fixture.RotateAsync("2027-01");
            await _fixture.EndGracePeriodAsync();
            var live = (await _fixture.Users.FindAsync(UserFixture.User))!;
            var empty = live.ToApplyPatch("status", new() { ["observedGeneration"] = 0 });
            await _fixture.Users.Api.ApplyStatusAsync(empty, new(MetadataKeys.StatusManager), default);
            Assert.Null((await _fixture.StatusAsync()).UserName);

            await _fixture.ApplyAsync();

            Assert.Equal("UserReady", await ReadyReasonAsync());
            Assert.True(await _fixture.WorksAsync(await _fixture.ReadLoginAsync()));
        });

    private async Task<string> ReadyReasonAsync() =>
        (await _fixture.StatusAsync()).Conditions.Single(condition => condition.Type == "Ready").Reason;

    private async Task<List<Login>> WorkingAsync(List<Login> logins)
    {
        var working = new List<Login>();
        foreach (var login in logins)
        {
            if (await _fixture.WorksAsync(login))
                working.Add(login);
        }

        return working;
    }

    /// <summary>Adds a broker that has not applied any change of a user.</summary>
    private sealed class LaggingBroker(IKafkaAdmin inner) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        public bool IsBehind { get; set; } = true;

        public BrokerUserView View { get; init; } = new(HasPassword: false, []);

        public IKafkaAdmin For(ResourceKey cluster) => this;

        public override async Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeUserPerBrokerAsync(
            string name,
            CancellationToken cancellationToken
        )
        {
            var views = await inner.DescribeUserPerBrokerAsync(name, cancellationToken);
            return IsBehind ? views.Add(7, View) : views;
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);
    }
}
