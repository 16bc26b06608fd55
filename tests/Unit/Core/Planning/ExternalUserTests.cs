using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Unit.Core.Planning.ExternalWorld;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ExternalUserTests
{
    private const string ReadsOrders =
        """ "acls":[{"resource":{"type":"topic","name":"orders"},"operations":["Read"]}] """;
    private const string Generated = """ "authentication":{"type":"scram-sha-512"} """;
    private const string Provided =
        """ "authentication":{"type":"scram-sha-512","password":{"secretKeyRef":{"name":"old","key":"password"}}} """;

    private static readonly AclBinding ReadOrders = Allow(AclOperation.Read, "orders");

    [Theory]
    [InlineData("User:CN=checkout,O=Example")]
    [InlineData("Group:ops")]
    [InlineData("User:(Group:ops)")]
    public void Adoption_of_a_principal_keeps_its_password_and_undeclared_quotas(string principal)
    {
        var name = KafkaPrincipal.NameOf(principal);
        var world = new ExternalWorld().HasUser(name, new UserView(8192, [ReadOrders], new() { ProducerByteRate = 5 }));

        Assert.Empty(world.HasInGit(User($""" "principal":"{principal}", {ReadsOrders}""")).Effects());
        Assert.Equal(principal, KafkaPrincipal.Of(name));
    }

    [Theory]
    [InlineData(Confluent.Kafka.ErrorCode.UnsupportedVersion, false)]
    [InlineData(Confluent.Kafka.ErrorCode.ClusterAuthorizationFailed, true)]
    public void Unreadable_quotas_prevent_a_removal_only_if_they_can_exist(
        Confluent.Kafka.ErrorCode error,
        bool isPrevented
    )
    {
        var failure = new ServerApiException(isRejection: true, "describe quotas") { Code = (int)error };
        var listing = new ExternalWorld().Users with { QuotasFailure = failure };

        Assert.Equal(isPrevented, listing.FailureOfRemoval(declaresQuotas: true) is not null);
        Assert.Null(listing.FailureOfRemoval(declaresQuotas: false));
    }

    [Fact]
    public void Declared_quota_is_merged_with_the_others()
    {
        var world = new ExternalWorld()
            .HasUser("checkout", UserView.None with { Quotas = new() { ProducerByteRate = 5 } })
            .HasInGit(User(""" "quotas":{"consumerByteRate":7} """));

        Assert.Equal(["set quotas of user checkout: producerByteRate=5, consumerByteRate=7"], world.Effects());
    }

    [Fact]
    public void Quota_that_Kafka_has_rounded_does_not_differ()
    {
        var world = new ExternalWorld()
            .HasUser("checkout", UserView.None with { Quotas = new() { ProducerByteRate = 1_000_000_000_000_000_000 } })
            .HasInGit(User(""" "quotas":{"producerByteRate":"999999999999999999"} """));

        Assert.Empty(world.Effects());
    }

    [Fact]
    public void Undeclared_acl_makes_an_adoption_a_takeover_and_is_drift_afterward()
    {
        var world = new ExternalWorld().HasUser("checkout", WithAcls(ReadOrders, Allow(AclOperation.Write, "ledger")));

        Assert.Equal("takeover=checkout", ResultOf(world.HasInGit(User(ReadsOrders))));
        Assert.Null(world.Has(User(ReadsOrders), Adopted("checkout")).Change().Blocked);
        Assert.Equal(["ACLs of user checkout: remove allow Write on topic \"ledger\""], world.Effects());
    }

    [Theory]
    [InlineData(9999, false)]
    [InlineData(4097, false)]
    [InlineData(8193, true)]
    public void Odd_iteration_count_is_drift_only_after_a_revision_was_recorded(int iterations, bool hasRevision)
    {
        var user = User($"{ReadsOrders},{Provided}");
        var world = new ExternalWorld()
            .HasUser("checkout", UserView.None with { Iterations = iterations })
            .Has(user, json =>
            {
                Adopted("checkout")(json);
                json["status"]!["secret"] = "checkout";
                if (hasRevision)
                    json["status"]!["passwordRevision"] = 0;
            });

        Assert.Equal(hasRevision, world.Change().Effects.Any(effect => effect is UserEffect.GiveCredential));
    }

    [Fact]
    public void Rename_stays_blocked_while_Kafka_is_not_observed()
    {
        var world = new ExternalWorld { Topics = null }.Has(User(ReadsOrders), Adopted("other"));

        Assert.Equal("NameChange", world.Change().Blocked?.Code);
    }

    [Fact]
    public void Only_a_generated_password_makes_an_adoption_a_takeover()
    {
        var world = new ExternalWorld().HasUser("checkout", UserView.None with { Iterations = 8192 });

        Assert.Equal("takeover=checkout", ResultOf(world.HasInGit(User(Generated))));
        Assert.IsType<ExternalEffect.AdoptPassword>(world.HasInGit(User(Provided)).Change().Effects[^1]);
        Assert.Null(ResultOf(world));
    }

    [Theory]
    [InlineData("gitops", """ "acls":[] """)]
    [InlineData("*", """ "acls":[] """)]
    [InlineData(
        "gitops",
        """
            "acls":[{"resource":{"type":"topic","name":"orders"},"operations":["Read"]},
                    {"resource":{"type":"cluster"},"operations":["Alter"],"permission":"deny"}]
            """
    )]
    [InlineData("gitops", $"{ReadsOrders},{Provided}")]
    public void Own_permissions_and_password_are_never_taken_away(string name, string spec)
    {
        var world = new ExternalWorld(""", "allowDeletion":true """)
            .HasUser(name, WithAcls(ReadOrders))
            .Has(User($""" "userName":"{name}", {spec}"""), Adopted(name));

        Assert.Equal("SelfLockout", world.Change().Blocked?.Code);
    }

    [Theory]
    [InlineData("gitops", AclOperation.All, "*", AclPatternType.Literal, null)]
    [InlineData("*", AclOperation.AlterConfigs, "ord", AclPatternType.Prefixed, null)]
    [InlineData("gitops", AclOperation.All, "orders", AclPatternType.Literal, null)]
    [InlineData("gitops", AclOperation.Describe, "*", AclPatternType.Literal, "SelfLockout")]
    [InlineData("gitops", AclOperation.All, "orders.", AclPatternType.Prefixed, "SelfLockout")]
    [InlineData("anna", AclOperation.All, "*", AclPatternType.Literal, "SelfLockout")]
    public void Acl_on_an_open_cluster_needs_an_own_acl_on_the_same_resource(
        string holder,
        AclOperation operation,
        string topic,
        AclPatternType pattern,
        string? reason
    )
    {
        var world = new ExternalWorld(""", "lockoutCheck":true """)
            .HasUser(holder, WithAcls(Allow(operation, topic, pattern)))
            .HasInGit(User(ReadsOrders));

        Assert.Equal(reason, world.Change().Blocked?.Code);
    }

    [Theory]
    [InlineData("AmazonMSK", Generated, "UnsupportedByProvider")]
    [InlineData("Aiven", Generated, "UnsupportedByProvider")]
    [InlineData("Aiven", ReadsOrders, "UnsupportedByProvider")]
    [InlineData("Redpanda", Generated, null)]
    [InlineData("AmazonMSK", ReadsOrders, null)]
    [InlineData("AmazonMSKServerless", ReadsOrders, "UnsupportedByProvider")]
    [InlineData("ConfluentCloud", """ "quotas":{"consumerByteRate":7} """, "UnsupportedByProvider")]
    public void User_follows_the_limits_of_the_provider(string provider, string spec, string? reason) =>
        Assert.Equal(
            reason,
            new ExternalWorld($""", "provider":"{provider}" """).HasInGit(User(spec)).Change().Blocked?.Code
        );

    [Theory]
    [InlineData(ReadsOrders, null)]
    [InlineData(""" "principal":"User:checkout" """, "UnsupportedByProvider")]
    public void Acls_on_Aiven_can_be_declared_but_not_removed(string spec, string? reason)
    {
        var world = new ExternalWorld(""", "provider":"Aiven" """).HasUser("checkout", WithAcls(ReadOrders));

        Assert.Equal(reason, world.HasInGit(User(spec)).Change().Blocked?.Code);
    }

    [Theory]
    [InlineData(ReadsOrders, null)]
    [InlineData(Generated, "RefusedByKafka")]
    public void Unsupported_scram_api_blocks_only_users_with_a_password(string spec, string? reason)
    {
        var world = new ExternalWorld().Has(User(spec), Adopted("checkout"));
        world.Users = world.Users with { PasswordsFailure = new ServerApiException(isRejection: true, "unsupported") };

        Assert.Equal(reason, world.Change().Blocked?.Code);
    }

    [Theory]
    [InlineData(false, "checkout", true, true)]
    [InlineData(true, "checkout", true, false)]
    [InlineData(true, "checkout", false, true)]
    [InlineData(true, "gitops", true, true)]
    public void Pruning_revokes_only_an_adopted_user_and_only_if_allowed(
        bool allowsDeletion,
        string name,
        bool isAdopted,
        bool isKept
    )
    {
        var world = new ExternalWorld(allowsDeletion ? """, "allowDeletion":true """ : "");
        world.World.Has(User(ReadsOrders, name), isAdopted ? Adopted(name) : null);

        Assert.Equal(isKept, world.Change().Effects[0] is ExternalEffect.KeepUser);
    }

    [Theory]
    [InlineData("", ReadsOrders, "AccessRemains")]
    [InlineData("", """ "principal":"User:checkout" """, null)]
    [InlineData(""", "allowDeletion":true """, ReadsOrders, null)]
    [InlineData(""", "allowDeletion":true, "provider":"Aiven" """, ReadsOrders, "AccessRemains")]
    [InlineData(""", "mode":"Observe" """, ReadsOrders, null)]
    public void Removal_that_would_leave_access_is_not_applied(string cluster, string spec, string? reason)
    {
        var world = new ExternalWorld(cluster);
        world.World.Has(User(spec), json => json["status"]!["userName"] = "checkout");

        Assert.Equal(reason, world.Change().Blocked?.Code);
    }

    [Fact]
    public void Own_principals_of_a_certificate_are_its_subject_and_its_common_name()
    {
        using var key = ECDsa.Create();
        using var certificate = new CertificateRequest(
            "CN=gitops, O=\"Example, Inc.\", C=DE",
            key,
            HashAlgorithmName.SHA256
        ).CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1));
        var tls = new TlsSettings { CertificatePem = certificate.ExportCertificatePem() };

        Assert.Equal<string>(
            [@"User:CN=gitops,O=Example\, Inc.,C=DE", "User:gitops"],
            OwnPrincipals.Of(new ResolvedConnection("127.0.0.1:9093", tls)).AsEnumerable()
        );
    }

    [Fact]
    public void Own_principals_of_an_oauth_client_include_the_subject_of_its_token()
    {
        var client = new SaslSettings.OAuth(new Uri("https://login.example.com"), "gitops", new SensitiveText("s"));

        Assert.Equal<string>(
            ["User:gitops", "User:4f2a-91c0"],
            OwnPrincipals.Of(new ResolvedConnection("127.0.0.1:9093", Sasl: client), "4f2a-91c0").AsEnumerable()
        );
    }

    private static string? ResultOf(ExternalWorld world) =>
        world.Change().Hazards.SingleOrDefault(hazard => hazard.Result is not null)?.Result;

    private static Action<JsonObject> Adopted(string name) => json => json["status"]!["userName"] = name;

    private static UserView WithAcls(params AclBinding[] acls) => UserView.None with { Acls = [.. acls] };

    private static AclBinding Allow(
        AclOperation operation,
        string topic,
        AclPatternType pattern = AclPatternType.Literal
    ) =>
        new(
            new AclResource
            {
                Type = AclResourceType.Topic,
                Name = topic,
                PatternType = pattern,
            },
            operation,
            AclPermission.Allow,
            "*"
        );
}
