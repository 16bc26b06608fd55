using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.Users;

/// <summary>Tests passwords, ACLs and quotas against a real broker.</summary>
public sealed class AccessTests
{
    /// <summary>One ACL for each resource type. Together they exercise every field of an ACL.</summary>
    private static readonly AclBinding[] Acls =
    [
        new(
            new AclResource
            {
                Type = AclResourceType.Topic,
                Name = "orders.",
                PatternType = AclPatternType.Prefixed,
            },
            AclOperation.Write,
            AclPermission.Allow,
            "*"
        ),
        new(
            new AclResource { Type = AclResourceType.Group, Name = "*" },
            AclOperation.Read,
            AclPermission.Deny,
            "10.0.0.9"
        ),
        new(
            new AclResource { Type = AclResourceType.Cluster, Name = "kafka-cluster" },
            AclOperation.IdempotentWrite,
            AclPermission.Allow,
            "*"
        ),
        new(
            new AclResource { Type = AclResourceType.TransactionalId, Name = "payments" },
            AclOperation.Describe,
            AclPermission.Allow,
            "*"
        ),
        new(
            new AclResource { Type = AclResourceType.DelegationToken, Name = "token" },
            AclOperation.Describe,
            AclPermission.Allow,
            "*"
        ),
        new(
            new AclResource { Type = AclResourceType.User, Name = "User:billing" },
            AclOperation.CreateTokens,
            AclPermission.Allow,
            "*"
        ),
    ];

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task User_with_acls_produces_with_its_Secret_and_user_without_acls_is_denied()
    {
        const string Version = "4.3.1";
        const string CheckoutAcls = """
            {"resource": {"type": "topic", "name": "orders.", "patternType": "prefixed"}, "operations": ["Read", "Write"]},
            {"resource": {"type": "group", "name": "checkout"}, "operations": ["Read"]}
            """;
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(Version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(Version)
        );
        await using var testBroker = await AclTestBroker.StartAsync(TestDependencies.Current.Kafka(Version));
        await testBroker.CommitUserAsync("billing", "");
        await testBroker.CommitUserAsync("checkout", CheckoutAcls);

        var denied = await testBroker.RunClientAsync("billing", "of billing\n", "kafka-console-producer.sh", "--sync");
        Assert.Contains("TopicAuthorizationException", denied.Error, StringComparison.Ordinal);

        (
            await testBroker.RunClientAsync("checkout", "of checkout\n", "kafka-console-producer.sh", "--sync")
        ).EnsureSuccess();
        var consumed = await testBroker.RunClientAsync(
            "checkout",
            null,
            "kafka-console-consumer.sh",
            "--group",
            "checkout",
            "--from-beginning",
            "--max-messages",
            "1",
            "--timeout-ms",
            "30000"
        );
        Assert.Equal("of checkout\n", consumed.EnsureSuccess().Output);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Login_distinguishes_a_wrong_password_from_a_missing_one_and_from_an_unusable_listener()
    {
        const string Version = "4.3.1";
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(Version);
        Skip.If(skipReason is not null, skipReason);
        await using var broker = await AclTestBroker.StartAsync(TestDependencies.Current.Kafka(Version));
        var withoutSasl = (await broker.Admin.DescribeClusterAsync(default)).Brokers[0];
        Assert.Equal(LoginResult.NoPassword, await LogInAsync(broker.ScramBootstrap, "pencil"));

        await broker.Admin.SetPasswordAsync("anna", new Password("pencil"), 4097, default);

        await Eventually.TrueAsync(
            async () => await LogInAsync(broker.ScramBootstrap, "pencil") == LoginResult.Accepted,
            "the broker to accept a user without ACLs"
        );
        Assert.Equal(LoginResult.Rejected, await LogInAsync(broker.ScramBootstrap, "crayon"));
        Assert.Null(await LogInAsync($"{withoutSasl.Host}:{withoutSasl.Port}", "pencil"));

        async Task<LoginResult?> LogInAsync(string address, string password)
        {
            var login = new SaslSettings.UserPassword(SaslSettings.ScramSha512, "anna", new SensitiveText(password));
            var result = await broker.Admin.ProbeLoginAsync(new ResolvedConnection(address), login, default);
            return (result as Observed<LoginResult>.Known)?.Value;
        }
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Passwords_acls_and_quotas_are_set_read_back_and_removed(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var broker = await KafkaBroker.StartNewAsync(
            default,
            TestDependencies.Current.Kafka(version),
            AclTestBroker.AuthorizerConfig
        );
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(15));
        var entity = new QuotaEntity { User = new("anna") };

        await admin.SetPasswordAsync("anna", new Password("pencil, with = and €"), 8192, default);
        await admin.AddAclsAsync("anna", Acls, default);
        await admin.AddAclsAsync("bob", Acls, default);
        await admin.SetQuotaAsync(entity, new QuotaLimits { ProducerByteRate = 1000 }, default);
        await WaitForUserAsync(admin, anna =>
            anna is { Iterations: 8192, Quotas.ProducerByteRate: 1000 } && anna.Acls.SetEquals(Acls)
        );
        Assert.Equal(["anna", "bob"], (await admin.DescribeUsersAsync(null, default)).Keys);

        await admin.RemoveAclsAsync("anna", Acls[..2], default);
        await WaitForUserAsync(admin, anna => anna.Acls.SetEquals(Acls[2..]));
        var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.SetPasswordAsync("anna", new Password("pencil"), 100, default)
        );
        Assert.True(rejection.IsRejection);
        Assert.DoesNotContain("pencil", rejection.ToString(), StringComparison.Ordinal);

        await admin.RemoveAclsAsync("anna", Acls, default);
        await admin.SetQuotaAsync(entity, QuotaLimits.None, default);
        Assert.True(await admin.RemovePasswordAsync("anna", default));
        Assert.Null(await Record.ExceptionAsync(() => admin.RemovePasswordAsync("anna", default)));
        await WaitForUserAsync(admin, anna => anna == UserView.None);
        Assert.True((await admin.DescribeUsersAsync("bob", default))["bob"].Acls.SetEquals(Acls));
    }

    /// <summary>
    /// Waits until the test user meets the condition. A broker sees a change shortly after the controller has committed
    /// it.
    /// </summary>
    private static Task WaitForUserAsync(KafkaAdmin admin, Func<UserView, bool> condition) =>
        Eventually.TrueAsync(
            async () =>
                condition((await admin.DescribeUsersAsync("anna", default)).GetValueOrDefault("anna", UserView.None)),
            "the broker to report the expected state of user anna"
        );
}
