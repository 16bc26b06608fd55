namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Topics, ACLs and quotas that Kafka accepts, but that are awkward in YAML, Kubernetes or a file name.</summary>
internal sealed class UnusualCluster
{
    private static readonly string[] TopicNames =
    [
        .. "orders Orders ORDERS orders- -orders _orders orders_v1 orders-v1 orders..v2 .hidden ... - 0 1e3 0x1F".Split(
            ' '
        ),
        .. "true null no 1.10 2026-01-01 nul kustomization x.yaml".Split(' '),
        new string('t', 249),
        new string('T', 249),
    ];

    private static readonly string[] Principals =
    [
        "User:*",
        "User:anna",
        "User:Anna",
        @"User:CN=Smith\, John,OU=R&D,O=Example #1,C=DE",
        "User:kafka/host.example.com@EXAMPLE.COM",
        "User:José 日本語 🙂",
        "User: padded ",
        "User:true",
        "User:1234",
        "User:gitopskafka-operator",
        "User:it's \"quoted\": {x} $(id)",
        "User:(a:b)",
        "Group:ops",
        $"User:{new string('u', 600)}",
    ];

    private static readonly string[] Settings =
    [
        "",
        "retention.ms=-1;retention.bytes=9223372036854775807",
        "cleanup.policy=compact, delete;min.cleanable.dirty.ratio=0.00001",
        "cleanup.policy=compact;retention.ms=1;min.cleanable.dirty.ratio=1",
        "min.insync.replicas=7;unclean.leader.election.enable=TRUE",
        "max.message.bytes=2147483647;segment.ms=010;preallocate=false",
        "max.message.bytes=0;flush.messages=1;message.timestamp.type=LogAppendTime",
        "compression.type=gzip;compression.gzip.level=-1;retention.ms=604800000",
    ];

    private static readonly QuotaLimits[] Quotas =
    [
        new() { ProducerByteRate = 10 << 20, ConsumerByteRate = 1 },
        new() { ProducerByteRate = 1_000_001, RequestPercentage = 0.1 + 0.2 },
        new() { ConsumerByteRate = 1L << 62, ControllerMutationRate = 0.00001 },
        QuotaLimits.None,
    ];

    private static readonly AclBinding[] Bindings =
    [
        Acl(AclResourceType.Topic, "*", AclOperation.Describe),
        Acl(AclResourceType.Topic, "orders", AclOperation.Read, AclPatternType.Prefixed),
        Acl(AclResourceType.Topic, "orders", AclOperation.Write),
        Acl(AclResourceType.Topic, "orders", AclOperation.Write) with
        {
            Permission = AclPermission.Deny,
        },
        Acl(AclResourceType.Topic, "secret.*", AclOperation.All) with
        {
            Permission = AclPermission.Deny,
        },
        Acl(AclResourceType.Topic, "*", AclOperation.Read, AclPatternType.Prefixed),
        Acl(AclResourceType.Topic, "orders", AclOperation.ClusterAction) with
        {
            Host = "10.0.0.0/8",
        },
        Acl(AclResourceType.Group, "a group: #1\twith\nlines", AclOperation.Read) with
        {
            Host = "::1",
        },
        Acl(AclResourceType.Group, new string('g', 700), AclOperation.Write) with
        {
            Host = "app.example.com",
        },
        Acl(AclResourceType.Cluster, AclBinding.ClusterName, AclOperation.IdempotentWrite),
        Acl(AclResourceType.Cluster, AclBinding.ClusterName, AclOperation.Describe, AclPatternType.Prefixed),
        Acl(AclResourceType.TransactionalId, "007", AclOperation.Write) with
        {
            Host = "10.0.0.1",
        },
        Acl(AclResourceType.DelegationToken, "~", AclOperation.Describe),
        Acl(AclResourceType.User, "anna", AclOperation.CreateTokens),
    ];

    /// <summary>Repeats the unusual names with a suffix until there are enough.</summary>
    public UnusualCluster(int topics, int principals)
    {
        Topics = [.. Repeat(TopicNames, topics)];
        Acls = Repeat(Principals, principals)
            .Index()
            .ToDictionary(
                principal => principal.Item,
                principal => Bindings.Where((_, index) => (principal.Index + index) % 5 != 0).ToHashSet()
            );
    }

    public IReadOnlyList<string> Topics { get; }

    /// <summary>The ACLs of each principal.</summary>
    public IReadOnlyDictionary<string, HashSet<AclBinding>> Acls { get; }

    public static AclBinding Acl(
        AclResourceType type,
        string name,
        AclOperation operation,
        AclPatternType pattern = AclPatternType.Literal
    ) =>
        new(
            new AclResource
            {
                Type = type,
                Name = name,
                PatternType = pattern,
            },
            operation,
            AclPermission.Allow,
            "*"
        );

    public static int PartitionsOf(int index) => 1 + (index % 7 / 6);

    public static Dictionary<string, string> ConfigOf(int index) =>
        Settings[index % Settings.Length]
            .Split(';', StringSplitOptions.RemoveEmptyEntries)
            .Select(setting => setting.Split('='))
            .ToDictionary(parts => parts[0], parts => parts[1]);

    /// <summary>A quota for <c>User:*</c> is an ordinary quota of a user with that name.</summary>
    public QuotaLimits QuotasOf(string principal) =>
        KafkaPrincipal.IsUser(principal)
            ? Quotas[Acls.Keys.ToList().IndexOf(principal) % Quotas.Length]
            : QuotaLimits.None;

    public Task CreateAsync(IKafkaAdmin admin) =>
        Task.WhenAll([
            .. Topics.Select(
                (name, index) => admin.CreateTopicAsync(name, PartitionsOf(index), 1, ConfigOf(index), default)
            ),
            .. Acls.Select(user => admin.AddAclsAsync(KafkaPrincipal.NameOf(user.Key), user.Value, default)),
            .. Acls
                .Keys.Where(principal => QuotasOf(principal) != QuotaLimits.None)
                .Select(principal =>
                    admin.SetQuotaAsync(
                        new QuotaEntity { User = new QuotaName(principal["User:".Length..]) },
                        QuotasOf(principal),
                        default
                    )
                ),
        ]);

    private static IEnumerable<string> Repeat(string[] names, int count) =>
        Enumerable
            .Range(0, count)
            .Select(index => (Name: names[index % names.Length], Round: index / names.Length))
            .Select(entry =>
                entry.Round == 0 ? entry.Name : $"{entry.Name[..Math.Min(entry.Name.Length, 245)]}{entry.Round}"
            );
}
