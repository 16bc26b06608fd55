using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class UserCases
{
    /// <summary>A cluster with authorization and an mTLS listener.</summary>
    public static KafkaCluster SecuredCluster { get; } =
        Prod with
        {
            Spec = Prod.Spec with
            {
                InternalTls = true,
                Authorization = new Authorization(),
                Listeners =
                [
                    new Listener
                    {
                        Name = "clients",
                        Port = 9093,
                        Tls = true,
                        Authentication = new ListenerAuthentication { Type = ListenerAuthenticationType.Mtls },
                    },
                ],
            },
        };

    /// <summary>A user that reads one topic with its own consumer group.</summary>
    public static KafkaUser Checkout { get; } =
        new()
        {
            Kind = KafkaUser.KindName,
            Metadata = new ResourceMetadata { Name = "checkout", Namespace = "streaming" },
            Spec = new KafkaUserSpec
            {
                ClusterRef = new ClusterRef { Name = "prod" },
                Authentication = Mtls,
                Acls =
                [
                    AclFor(AclResourceType.Topic, "orders", AclOperation.Read),
                    AclFor(AclResourceType.Group, "checkout", AclOperation.Read),
                ],
            },
        };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KU-01",
            Create(With(Scram), SecuredCluster),
            "spec.authentication.type: Invalid value: \"scram-sha-512\": "
                + "no listener of cluster \"prod\" supports this type; use the type of an existing listener or "
                + "add a listener",
            Create(With(Scram))
        ),
        Denies(
            "KU-01",
            Create(Checkout, Prod),
            "spec.authentication.type: Invalid value: \"mtls\": no listener of cluster \"prod\" supports "
                + "this type; use the type of an existing listener or add a listener",
            Create(Checkout, ClusterWithPlainListener)
        ),
        Denies(
            "KU-02",
            Create(Checkout, Prod),
            "spec.acls: Forbidden: cluster \"prod\" has no authorizer; set its spec.authorization.type to simple or remove the ACLs",
            Create(With(), Prod)
        ),
        Denies(
            "KU-03",
            Create(WithUserName(new string('a', 65))),
            "spec.userName: Too long: must have at most 64 characters for type mtls",
            Create(WithUserName(new string('a', 64)))
        ),
        Denies(
            "KU-03",
            Create(WithUserName("shop,eu")),
            "spec.userName: Invalid value: \"shop,eu\": must not contain any of ,=+<>#;\"\\ or start or end "
                + "with a space for type mtls, because brokers would read a different name",
            Create(WithUserName("shop,eu") with { Spec = WithUserName("shop,eu").Spec with { Authentication = Scram } })
        ),
        Denies(
            "KU-03",
            Create(WithUserName("shop ")),
            "spec.userName: Invalid value: \"shop \": must not contain any of ,=+<>#;\"\\ or start or end "
                + "with a space for type mtls, because brokers would read a different name",
            Create(WithUserName("shop eu"))
        ),
        Denies(
            "KU-104",
            Create(With(Scram) with { Spec = With(Scram).Spec with { UserName = "zoë" } }),
            "spec.userName: Invalid value: \"zoë\": must have only ASCII characters for type scram-sha-512, because "
                + "brokers reject the login of any other name; use another name, or type mtls",
            Create(WithUserName("zoë"))
        ),
        Denies(
            "KU-04",
            Create(With(Scram with { Iterations = 1000 })),
            "spec.authentication.iterations: Invalid value: 1000: must be between 4096 and 16384",
            Create(With(Scram with { Iterations = 4096 }))
        ),
        Denies(
            "KU-04",
            Create(With(Scram with { Iterations = 16_385 })),
            "spec.authentication.iterations: Invalid value: 16385: must be between 4096 and 16384",
            Create(With(Scram with { Iterations = 16_384 }))
        ),
        Denies(
            "KU-04",
            Create(With(Mtls with { Iterations = 4096 })),
            "spec.authentication.iterations: Forbidden: applies only to type scram-sha-512; remove it",
            Create(With(Scram with { Iterations = 16_384 }))
        ),
        Denies(
            "KU-05",
            Create(With(ScramWithSecret("checkout", ""))),
            "spec.authentication.password.secretKeyRef.key: Required value",
            Create(With(ScramWithSecret("checkout", "password")))
        ),
        Denies(
            "KU-05",
            Create(With(ScramWithSecret("", "password"))),
            "spec.authentication.password.secretKeyRef.name: Required value",
            Create(With(Scram))
        ),
        Denies(
            "KU-05",
            Create(With(ScramWithSecret("checkout", "password") with { Type = ListenerAuthenticationType.Mtls })),
            "spec.authentication.password: Forbidden: applies only to type scram-sha-512; remove it",
            Create(With(Mtls))
        ),
        Denies(
            "KU-06",
            Create(With(Mtls with { ValidityDays = 30, RenewalDays = 30 })),
            "spec.authentication.renewalDays: Invalid value: 30: must be less than validityDays 30",
            Create(With(Mtls with { ValidityDays = 31, RenewalDays = 30 }))
        ),
        Denies(
            "KU-06",
            Create(With(Mtls with { ValidityDays = 30 })),
            "spec.authentication.renewalDays: Required value: validityDays and renewalDays must be set together",
            Create(With(Mtls))
        ),
        Denies(
            "KU-06",
            Create(With(Mtls with { RenewalDays = 30 })),
            "spec.authentication.validityDays: Required value: validityDays and renewalDays must be set together",
            Create(With(Mtls))
        ),
        Denies(
            "KU-06",
            Create(With(Scram with { RenewalDays = 30 })),
            "spec.authentication.renewalDays: Forbidden: applies only to type mtls; remove it",
            Create(With(Scram))
        ),
        Denies(
            "KU-06",
            Create(With(Scram with { ValidityDays = 90 })),
            "spec.authentication.validityDays: Forbidden: applies only to type mtls; remove it",
            Create(With(Scram))
        ),
        Denies(
            "KU-07",
            Create(With(AclFor(AclResourceType.Group, "checkout", AclOperation.Read, AclOperation.Write))),
            "spec.acls[0].operations[1]: Unsupported value: \"Write\": for resource type \"group\": "
                + "supported values: \"All\", \"Read\", \"Delete\", \"Describe\", \"DescribeConfigs\", "
                + "\"AlterConfigs\"",
            Create(With(AclFor(AclResourceType.Group, "checkout", AclOperation.Read, AclOperation.AlterConfigs)))
        ),
        Denies(
            "KU-07",
            Create(
                With(AclFor(AclResourceType.TransactionalId, "checkout", AclOperation.TwoPhaseCommit)),
                SecuredCluster.Version("3.9.2")
            ),
            "spec.acls[0].operations[0]: Unsupported value: \"TwoPhaseCommit\": "
                + "for resource type \"transactionalId\": supported values: \"All\", \"Write\", \"Describe\"",
            Create(
                With(AclFor(AclResourceType.TransactionalId, "checkout", AclOperation.TwoPhaseCommit)),
                SecuredCluster
            )
        ),
        Denies(
            "KU-07",
            Create(
                With(AclFor(AclResourceType.Group, "checkout", AclOperation.AlterConfigs)),
                SecuredCluster.Version("3.9.2")
            ),
            "spec.acls[0].operations[0]: Unsupported value: \"AlterConfigs\": for resource type \"group\": "
                + "supported values: \"All\", \"Read\", \"Delete\", \"Describe\"",
            Create(With(AclFor(AclResourceType.Group, "checkout", AclOperation.AlterConfigs)), SecuredCluster)
        ),
        Denies(
            "KU-07",
            Create(With(OrdersAcl(AclOperation.ClusterAction))),
            "spec.acls[0].operations[0]: Unsupported value: \"ClusterAction\": for resource type \"topic\": "
                + "supported values: \"All\", \"Read\", \"Write\", \"Create\", \"Delete\", \"Alter\", "
                + "\"Describe\", \"DescribeConfigs\", \"AlterConfigs\"",
            Create(With(OrdersAcl(AclOperation.AlterConfigs)))
        ),
        Denies(
            "KU-07",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.Read))),
            "spec.acls[0].operations[0]: Unsupported value: \"Read\": for resource type \"cluster\": "
                + "supported values: \"All\", \"Create\", \"Alter\", \"Describe\", \"ClusterAction\", "
                + "\"DescribeConfigs\", \"AlterConfigs\", \"IdempotentWrite\"",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.IdempotentWrite)))
        ),
        Denies(
            "KU-07",
            Create(With(AclFor(AclResourceType.DelegationToken, "checkout", AclOperation.Read))),
            "spec.acls[0].operations[0]: Unsupported value: \"Read\": for resource type \"delegationToken\": "
                + "supported values: \"All\", \"Describe\"",
            Create(With(AclFor(AclResourceType.DelegationToken, "checkout", AclOperation.Describe)))
        ),
        Denies(
            "KU-07",
            Create(With(AclFor(AclResourceType.User, "checkout", AclOperation.Describe))),
            "spec.acls[0].operations[0]: Unsupported value: \"Describe\": for resource type \"user\": "
                + "supported values: \"All\", \"CreateTokens\", \"DescribeTokens\"",
            Create(With(AclFor(AclResourceType.User, "checkout", AclOperation.DescribeTokens)))
        ),
        Denies(
            "KU-08",
            Create(With(AclFor(AclResourceType.Topic, null, AclOperation.Read))),
            "spec.acls[0].resource.name: Required value: specify a resource name, or \"*\" for all names",
            Create(With(AclFor(AclResourceType.Topic, "*", AclOperation.Read)))
        ),
        Denies(
            "KU-08",
            Create(With(AclFor(AclResourceType.Cluster, "prod", AclOperation.Describe))),
            "spec.acls[0].resource.name: Forbidden: not allowed for resource type cluster; remove it",
            Create(With(AclFor(AclResourceType.Cluster, "kafka-cluster", AclOperation.Describe)))
        ),
        Denies(
            "KU-09",
            Create(With(Prefixed(AclFor(AclResourceType.Cluster, null, AclOperation.Describe)))),
            "spec.acls[0].resource.patternType: Forbidden: not allowed for resource type cluster; remove it",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.Describe)))
        ),
        Warns(
            "KU-10",
            Create(With(AclFor(AclResourceType.Topic, "*", AclOperation.All))),
            "spec.acls[0] grants All on every topic",
            Create(With(AclFor(AclResourceType.Topic, "*", AclOperation.All) with { Permission = AclPermission.Deny }))
        ),
        Warns(
            "KU-10",
            Create(With(Prefixed(AclFor(AclResourceType.Topic, "*", AclOperation.Read)))),
            "spec.acls[0].resource: matches only names that start with a literal \"*\"; "
                + "remove patternType to match all names",
            Create(With(AclFor(AclResourceType.Topic, "*", AclOperation.Read)))
        ),
        Denies(
            "KU-11",
            Create(WithAclHost("app.local")),
            "spec.acls[0].host: Invalid value: \"app.local\": must be an IP address or \"*\"",
            Create(WithAclHost("10.0.0.1"))
        ),
        Denies(
            "KU-11",
            Create(WithAclHost("10.0.0.0/8")),
            "spec.acls[0].host: Invalid value: \"10.0.0.0/8\": must be an IP address or \"*\"",
            Create(WithAclHost("*"))
        ),
        Denies(
            "KU-11",
            Create(WithAclHost("2001:DB8::1")),
            "spec.acls[0].host: Invalid value: \"2001:DB8::1\": must be in the format that brokers use: "
                + "2001:db8:0:0:0:0:0:1",
            Create(WithAclHost("2001:db8:0:0:0:0:0:1"))
        ),
        Denies(
            "KU-11",
            Create(WithAclHost("::ffff:10.0.0.1")),
            "spec.acls[0].host: Invalid value: \"::ffff:10.0.0.1\": must be in the format that brokers use: 10.0.0.1",
            Create(WithAclHost("10.0.0.1"))
        ),
        Warns(
            "KU-12",
            Create(With(OrdersAcl(AclOperation.Read), OrdersAcl(AclOperation.Read))),
            "spec.acls[1].operations[0]: Duplicate value: \"Read\": is already listed in spec.acls[0]",
            Create(With(OrdersAcl(AclOperation.Read), OrdersAcl(AclOperation.Write)))
        ),
        Warns(
            "KU-12",
            Create(With(OrdersAcl(AclOperation.Read), OrdersAcl(AclOperation.Write, AclOperation.Read))),
            "spec.acls[1].operations[1]: Duplicate value: \"Read\": is already listed in spec.acls[0]",
            Create(With(OrdersAcl(AclOperation.Read), OrdersAcl(AclOperation.Write)))
        ),
        Denies(
            "KU-12",
            Create(
                With(
                    OrdersAcl(AclOperation.Read),
                    OrdersAcl(AclOperation.Read) with
                    {
                        Permission = AclPermission.Deny,
                    }
                )
            ),
            "spec.acls[1].operations[0]: Forbidden: \"Read\" is both allowed and denied, here and in "
                + "spec.acls[0]; remove one of them",
            Create(
                With(
                    OrdersAcl(AclOperation.Read),
                    OrdersAcl(AclOperation.Read) with
                    {
                        Permission = AclPermission.Deny,
                        Host = "10.0.0.1",
                    }
                )
            )
        ),
        Warns(
            "KU-13",
            Create(With(Prefixed(OrdersAcl(AclOperation.Read)))),
            "the user has Read on topic \"orders\"* but not on any group, so consumers will fail",
            Create(With(OrdersAcl(AclOperation.Read), AclFor(AclResourceType.Group, "*", AclOperation.All)))
        ),
        Warns(
            "KU-13",
            Create(
                With(
                    OrdersAcl(AclOperation.Write),
                    AclFor(AclResourceType.TransactionalId, "checkout", AclOperation.Describe)
                )
            ),
            "the user has Describe on transactionalId \"checkout\" but no Write on any transactionalId, so "
                + "transactions will fail",
            Create(
                With(
                    OrdersAcl(AclOperation.Write),
                    AclFor(AclResourceType.TransactionalId, "checkout", AclOperation.Describe, AclOperation.Write)
                )
            )
        ),
        Denies(
            "KU-14",
            Create(WithQuotas(new UserQuotas { ProducerByteRate = Quantity.Parse("-1") })),
            "spec.quotas.producerByteRate: Invalid value: -1: must be greater than 0; to block the user, use deny ACLs",
            Create(WithQuotas(new UserQuotas { ProducerByteRate = Quantity.Parse("1") }))
        ),
        Denies(
            "KU-14",
            Create(WithQuotas(new UserQuotas { ConsumerByteRate = Quantity.Parse("10m") })),
            "spec.quotas.consumerByteRate: Invalid value: \"10m\": must be a whole number of bytes; "
                + "the suffix m means thousandths, and M means millions",
            Create(WithQuotas(new UserQuotas { ConsumerByteRate = Quantity.Parse("10M") }))
        ),
        Denies(
            "KU-14",
            Create(WithQuotas(new UserQuotas { ControllerMutationRate = 0 }), SecuredCluster),
            "spec.quotas.controllerMutationRate: Invalid value: 0: must be greater than 0; "
                + "to block the user, use deny ACLs",
            Create(WithQuotas(new UserQuotas { ControllerMutationRate = 0.5 }), SecuredCluster)
        ),
        Warns(
            "KU-14",
            Create(WithQuotas(new UserQuotas { RequestPercentage = 0 })),
            "spec.quotas.requestPercentage: 0 blocks every client of the user",
            Create(WithQuotas(new UserQuotas { RequestPercentage = 50 }))
        ),
        Warns(
            "KU-14",
            Create(WithQuotas(new UserQuotas { RequestPercentage = 1200 }), SecuredCluster),
            "spec.quotas.requestPercentage: 1200 has no effect, because all threads of a broker add up to 1100 percent",
            Create(
                WithQuotas(new UserQuotas { RequestPercentage = 1900 }),
                SecuredCluster.Set(("num.io.threads", "16"))
            )
        ),
        Denies(
            "KU-15",
            Create(
                Checkout,
                SecuredCluster,
                Named("shop") with
                {
                    Spec = Checkout.Spec with { UserName = "checkout" },
                }
            ),
            "metadata.name: Duplicate value: \"User:checkout\": also managed by KafkaUser streaming/shop",
            Create(Checkout, SecuredCluster, Checkout, Named("shop"))
        ),
        Denies(
            "KU-16",
            Update(Checkout, AllowCredentialChange(With(Scram), "scram-sha-512")),
            "spec.authentication.type: Forbidden: changing the type revokes a password, but only "
                + "another spec.userName ends the access of a certificate; "
                + "to approve it, set the annotation "
                + "gitopskafka.io/approve: authentication=scram-sha-512,keep-certificate until YYYY-MM-DD",
            Update(Checkout, AllowCredentialChange(With(Scram), "scram-sha-512,keep-certificate"))
        ),
        Denies(
            "KU-16",
            Update(
                With(Scram) with
                {
                    Status = new() { Secret = "checkout" },
                },
                AllowCredentialChange(Checkout, "scram-sha-512")
            ),
            "spec.authentication.type: Forbidden: changing the type revokes a password, but only "
                + "another spec.userName ends the access of a certificate; "
                + "to approve it, set the annotation "
                + "gitopskafka.io/approve: authentication=mtls until YYYY-MM-DD",
            Update(With(), Checkout)
        ),
        Denies(
            "KU-16",
            Update(Checkout, With()),
            "spec.authentication.type: Forbidden: changing the type revokes a password, but only "
                + "another spec.userName ends the access of a certificate; "
                + "to approve it, set the annotation "
                + "gitopskafka.io/approve: authentication=none,keep-certificate until YYYY-MM-DD",
            Update(Checkout, AllowCredentialChange(With(), "none,keep-certificate"))
        ),
        Denies(
            "KU-103",
            Delete(FromGit("authentication=mtls until 2099-01-01"), SourceCases.Payments),
            "metadata.name: Forbidden: Git manages this user, and its deletion would lock out its clients; remove its "
                + "manifest, or first set the annotation gitopskafka.io/approve: delete until YYYY-MM-DD",
            Delete(FromGit("delete until 2099-01-01"), SourceCases.Payments)
        ),
        Warns(
            "KU-17",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.Alter))),
            "Alter on the cluster lets this user change every ACL",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.Create)))
        ),
        Warns(
            "KU-17",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.All))),
            "All on the cluster lets this user change every ACL",
            Create(
                With(AclFor(AclResourceType.Cluster, null, AclOperation.All) with { Permission = AclPermission.Deny })
            )
        ),
        Warns(
            "KU-17",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.ClusterAction))),
            "ClusterAction on the cluster lets this user read every topic, as brokers do",
            Create(With(AclFor(AclResourceType.Cluster, null, AclOperation.Describe)))
        ),
        Denies(
            "KU-18",
            Create(Named("gitopskafka-operator")),
            "metadata.name: Forbidden: \"gitopskafka-operator\" is reserved; choose another name",
            Create(Named("operator"))
        ),
        Denies(
            "KU-101",
            Update(Checkout, WithUserName("shop")),
            "spec.userName: Forbidden: is immutable; create a new KafkaUser",
            Update(Checkout, WithUserName("checkout"))
        ),
    ];

    /// <summary>The secured cluster with an additional listener on which every client is anonymous.</summary>
    private static KafkaCluster ClusterWithPlainListener =>
        SecuredCluster with
        {
            Spec = SecuredCluster.Spec with { Listeners = [Listener.Plain, .. SecuredCluster.Spec.Listeners] },
        };

    private static UserAuthentication Mtls => new() { Type = ListenerAuthenticationType.Mtls };

    private static UserAuthentication Scram => new() { Type = ListenerAuthenticationType.ScramSha512 };

    private static UserAuthentication ScramWithSecret(string name, string key) =>
        Scram with
        {
            Password = new SecretValue
            {
                SecretKeyRef = new SecretKeyRef { Name = name, Key = key },
            },
        };

    private static KafkaUser Named(string name) => Checkout with { Metadata = Checkout.Metadata with { Name = name } };

    private static KafkaUser WithUserName(string userName) =>
        Checkout with
        {
            Spec = Checkout.Spec with { UserName = userName },
        };

    private static KafkaUser With(UserAuthentication authentication) =>
        Checkout with
        {
            Spec = Checkout.Spec with { Authentication = authentication },
        };

    /// <summary>Returns a user with the given ACLs and no credential.</summary>
    private static KafkaUser With(params Acl[] acls) =>
        Checkout with
        {
            Spec = Checkout.Spec with { Authentication = null, Acls = acls },
        };

    private static KafkaUser WithQuotas(UserQuotas quotas) =>
        Checkout with
        {
            Spec = Checkout.Spec with { Quotas = quotas },
        };

    private static KafkaUser WithAclHost(string host) => With(OrdersAcl(AclOperation.Write) with { Host = host });

    private static KafkaUser FromGit(string approval) =>
        Checkout with
        {
            Metadata = Checkout.Metadata with
            {
                Labels = new Dictionary<string, string> { ["gitopskafka.io/source"] = "streaming_payments" },
                Annotations = new Dictionary<string, string> { ["gitopskafka.io/approve"] = approval },
            },
            Status = new KafkaUserStatus { Secret = "checkout" },
        };

    private static KafkaUser AllowCredentialChange(KafkaUser user, string type) =>
        user with
        {
            Metadata = user.Metadata with
            {
                Annotations = new Dictionary<string, string>
                {
                    ["gitopskafka.io/approve"] = $"authentication={type} until 2099-01-01",
                },
            },
        };

    private static Acl OrdersAcl(params AclOperation[] operations) =>
        AclFor(AclResourceType.Topic, "orders", operations);

    private static Acl AclFor(AclResourceType type, string? name, params AclOperation[] operations) =>
        new()
        {
            Resource = new AclResource { Type = type, Name = name },
            Operations = operations,
        };

    private static Acl Prefixed(Acl acl) =>
        acl with
        {
            Resource = acl.Resource with { PatternType = AclPatternType.Prefixed },
        };
}
