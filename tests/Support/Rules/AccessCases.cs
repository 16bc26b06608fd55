using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.UserCases;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for ACLs, principals and credentials that do not have the effect that their author expects.</summary>
internal static class AccessCases
{
    private const string NamePath = "spec.acls[0].resource.name";

    private const string NoWildcards = "Kafka has no wildcards or regular expressions within names";

    private const string NoCertificate =
        "matches no certificate, because mTLS listeners use only the common name; use \"billing\"";

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KU-19",
            Create(WithDenyAcl("salaries.*")),
            $"{NamePath}: Invalid value: \"salaries.*\": {NoWildcards}; use name: "
                + "\"salaries.\" with patternType: prefixed",
            Create(WithDenyAcl("salaries.", AclPatternType.Prefixed))
        ),
        Denies(
            "KU-19",
            Create(WithDenyAcl("*-audit", type: AclResourceType.Group)),
            $"{NamePath}: Invalid value: \"*-audit\": {NoWildcards}; "
                + "list each name, or use a common prefix with patternType: prefixed",
            Create(WithDenyAcl("team a/audit", type: AclResourceType.Group))
        ),
        Denies(
            "KU-19",
            Create(WithDenyAcl("*", AclPatternType.Prefixed)),
            $"{NamePath}: Invalid value: \"*\": is not a wildcard with patternType: prefixed; remove patternType",
            Create(WithDenyAcl("*"))
        ),
        Denies(
            "KU-19",
            Create(WithDenyAcl("salaries,bonuses")),
            $"{NamePath}: Invalid value: \"salaries,bonuses\": matches no topic, because topic names "
                + "contain only ASCII "
                + "letters, digits, '.', '_' and '-'; use one ACL per topic, or patternType: prefixed",
            Create(WithDenyAcl("salaries"))
        ),
        Warns(
            "KU-19",
            Create(WithDenyAcl("^hr-.+$", type: AclResourceType.Group)),
            $"{NamePath}: Invalid value: \"^hr-.+$\": {NoWildcards}; "
                + "list each name, or use a common prefix with patternType: prefixed",
            Create(WithDenyAcl("hr-", AclPatternType.Prefixed, AclResourceType.Group))
        ),
        Warns(
            "KU-19",
            Create(WithDenyAcl("salaries.")),
            $"{NamePath}: denies only the exact name \"salaries.\"; "
                + "to deny every name that starts with it, set patternType: prefixed",
            Create(WithDenyAcl("salaries.", AclPatternType.Prefixed))
        ),
        Warns(
            "KU-19",
            Create(WithAllowAcl(AclResourceType.Topic, "orders*", AclOperation.Write)),
            $"{NamePath}: Invalid value: \"orders*\": {NoWildcards}; use name: \"orders\" with patternType: prefixed",
            Create(WithAllowAcl(AclResourceType.Topic, "*", AclOperation.Write))
        ),
        Warns(
            "KU-19",
            Create(WithAllowAcl(AclResourceType.User, "billing", AclOperation.CreateTokens)),
            $"{NamePath}: Invalid value: \"billing\": matches no user, because Kafka compares the whole principal; "
                + "use \"User:billing\"",
            Create(WithAllowAcl(AclResourceType.User, "User:billing", AclOperation.CreateTokens))
        ),
        Denies(
            "KU-20",
            Create(WithDenyAcl("salaries"), WithSuperUser("checkout")),
            "spec.acls[0].permission: Forbidden: has no effect, because \"checkout\" is a super user of cluster "
                + "\"prod\"; remove the user from its spec.authorization.superUsers",
            Create(WithDenyAcl("salaries"), WithSuperUser("admin"))
        ),
        Warns(
            "KU-21",
            Create(WithUserName("User:billing")),
            "spec.userName: Invalid value: \"User:billing\": becomes the principal \"User:User:billing\"; "
                + "remove the prefix \"User:\"",
            Create(WithUserName("billing"))
        ),
        Warns(
            "KU-21",
            Create(WithUserName("CN=billing,O=Shop")),
            $"spec.userName: Invalid value: \"CN=billing,O=Shop\": {NoCertificate}",
            Create(WithUserName("OU=Billing,O=Shop"))
        ),
        Warns(
            "KU-21",
            Create(WithUserName("*")),
            "spec.userName: Invalid value: \"*\": is Kafka's wildcard principal, so these ACLs apply to every client",
            Create(WithUserName("ANONYMOUS"))
        ),
        Warns(
            "KC-106",
            Create(WithSuperUser("CN=billing")),
            $"spec.authorization.superUsers[0]: Invalid value: \"CN=billing\": {NoCertificate}",
            Create(WithSuperUser("billing"))
        ),
        .. new[] { WithPassword(trusted: Secret), WithPassword(trusted: null, allowCleartext: true) }.Select(valid =>
            Denies(
                "CN-14",
                Create(WithPassword(trusted: null)),
                "spec.authentication: Forbidden: would send the credentials without TLS; set spec.trustedCertificates "
                    + "to the CA of the brokers, or accept that with allowCleartext: true",
                Create(valid)
            )
        ),
        Warns(
            "CT-12",
            Create(WithDatabasePassword("${secrets:other:password}"), WithMountedSecret("shop")),
            "spec.config[database.password]: KafkaConnect \"etl\" does not mount Secret \"other\"; "
                + "add the Secret to its spec.secrets",
            Create(WithDatabasePassword("${secrets:shop:password}"), WithMountedSecret("shop"))
        ),
        Warns(
            "CT-12",
            Create(WithDatabasePassword("${secrets:shop/password}")),
            "spec.config[database.password]: a Secret reference must have the form ${secrets:NAME:KEY}",
            Create(WithDatabasePassword("${secrets:shop:password}"))
        ),
        Warns(
            "CT-12",
            Create(WithDatabasePassword("${env:DB_PASSWORD}"), Etl),
            "spec.config[database.password]: KafkaConnect \"etl\" has no config provider \"env\"; "
                + "use ${secrets:NAME:KEY}, or add the provider to its config.providers",
            Create(WithDatabasePassword("${env:DB_PASSWORD}"), Etl.Set(("config.providers", "file, env")))
        ),
        Warns(
            "CN-15",
            Create(Etl.Set(("value.converter.ssl.key.password", "${secrets:registry:key}"))),
            "spec.config[value.converter.ssl.key.password]: KafkaConnect \"etl\" does not mount Secret \"registry\"; "
                + "add the Secret to its spec.secrets",
            Create(WithMountedSecret("registry").Set(("value.converter.ssl.key.password", "${secrets:registry:key}")))
        ),
        Denies(
            "GEN-14",
            Create(WithVariable("DB_PASSWORD", "hunter2")),
            "spec.template.extraEnv[0].value: Invalid value: must not contain a literal secret; "
                + "use valueFrom.secretKeyRef",
            Create(WithVariable("DB_PASSWORD", "$(MOUNTED_PASSWORD)"))
        ),
        Denies(
            "GEN-14",
            Create(WithSidecar("postgres://etl:hunter2@db/shop")),
            "spec.template.sidecars[0].env[0].value: Invalid value: must not contain a literal secret; "
                + "use valueFrom.secretKeyRef",
            Create(WithSidecar("postgres://db:5432/shop"))
        ),
    ];

    private static SecretValue Secret =>
        new()
        {
            SecretKeyRef = new SecretKeyRef { Name = "cloud", Key = "value" },
        };

    private static KafkaUser WithDenyAcl(
        string name,
        AclPatternType pattern = AclPatternType.Literal,
        AclResourceType type = AclResourceType.Topic
    ) =>
        WithAcl(
            new Acl
            {
                Resource = new AclResource
                {
                    Type = type,
                    Name = name,
                    PatternType = pattern,
                },
                Operations = [AclOperation.Read],
                Permission = AclPermission.Deny,
            }
        );

    private static KafkaUser WithAllowAcl(AclResourceType type, string name, AclOperation operation) =>
        WithAcl(
            new Acl
            {
                Resource = new AclResource { Type = type, Name = name },
                Operations = [operation],
            }
        );

    private static KafkaUser WithAcl(Acl acl) => Checkout with { Spec = Checkout.Spec with { Acls = [acl] } };

    private static KafkaUser WithUserName(string name) =>
        Checkout with
        {
            Spec = Checkout.Spec with { UserName = name, Authentication = null },
        };

    private static KafkaCluster WithSuperUser(string name) =>
        SecuredCluster with
        {
            Spec = SecuredCluster.Spec with { Authorization = new Authorization { SuperUsers = [name] } },
        };

    private static KafkaConnect WithPassword(SecretValue? trusted, bool? allowCleartext = null)
    {
        var connect = Etl.WithBootstrapServers("kafka.example.com:9092");
        var authentication = new ClientAuthentication
        {
            Type = ClientAuthenticationType.Plain,
            Username = "etl",
            Password = Secret,
            AllowCleartext = allowCleartext,
        };
        return connect with
        {
            Spec = connect.Spec with { Authentication = authentication, TrustedCertificates = trusted },
        };
    }

    private static KafkaConnector WithDatabasePassword(string value) => OrdersIn.Set(("database.password", value));

    private static KafkaConnect WithMountedSecret(string secret) =>
        Etl with
        {
            Spec = Etl.Spec with { Secrets = [new ObjectRef { Name = secret }] },
        };

    private static KafkaConnect WithVariable(string name, string value) =>
        WithTemplate(new PodTemplate { ExtraEnv = [new EnvironmentVariable { Name = name, Value = value }] });

    private static KafkaConnect WithSidecar(string url) =>
        WithTemplate(
            new PodTemplate
            {
                Sidecars =
                [
                    FreeFormObject.Parse(
                        $$"""{"name":"agent","image":"agent:1","env":[{"name":"URL","value":"{{url}}"}]}"""
                    ),
                ],
            }
        );

    private static KafkaConnect WithTemplate(PodTemplate template) =>
        Etl with
        {
            Spec = Etl.Spec with { Template = template },
        };
}
