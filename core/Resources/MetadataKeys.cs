namespace GitOpsKafka.Core.Resources;

/// <summary>The names of the labels, annotations, finalizers and field managers that GitOpsKafka uses.</summary>
public static class MetadataKeys
{
    /// <summary>The default field manager of the objects that GitOpsKafka applies.</summary>
    public const string FieldManager = "gitopskafka";

    /// <summary>The field manager of the metadata on resources that are not managed by Git.</summary>
    public const string UnmanagedResourceManager = "gitopskafka-hand-applied";

    /// <summary>The field manager of the status.</summary>
    public const string StatusManager = "gitopskafka-status";

    /// <summary>The field manager of the condition that reports a blocked change.</summary>
    public const string BlockManager = "gitopskafka-blocks";

    /// <summary>The field manager of the condition that reports a rejected manifest.</summary>
    public const string RejectionManager = "gitopskafka-rejections";

    /// <summary>
    /// The field manager of <c>status.accepted</c> and <c>status.lastApplied</c> if only they change.
    /// </summary>
    public const string AcceptanceManager = "gitopskafka-acceptance";

    /// <summary>The field manager of the merge patches of the worker and the webhook.</summary>
    public const string WorkerManager = "gitopskafka-worker";

    /// <summary>The field manager of requests from the CLI. The audit log records it as the requester.</summary>
    public const string CliManager = "gitopskafka-cli";

    /// <summary>
    /// The field manager for the GitSource and the namespace label of a Helm release, and for the
    /// <see cref="DefaultsRecord"/>.
    /// </summary>
    public const string SetupManager = "gitopskafka-setup";

    /// <summary>The field manager of the objects that the CLI installs.</summary>
    public const string InstallManager = "gitopskafka-install";

    /// <summary>The prefix of the labels and annotations that GitOpsKafka defines.</summary>
    public const string Prefix = "gitopskafka.io/";

    /// <summary>
    /// The label that names the source of a resource that was applied from Git, in the format of
    /// <see cref="SourceLabelOf"/>. A source can prune only the resources that have its label.
    /// </summary>
    public const string Source = Prefix + "source";

    /// <summary>
    /// The annotation that records the previous source of a resource that another source adopted, and the hash of its
    /// manifest at that time, as <c>platform/HASH</c>. The previous source does not reclaim the resource unless its
    /// manifest changes.
    /// </summary>
    public const string TakenFrom = Prefix + "taken-from";

    /// <summary>
    /// The annotation with the hash of the last applied manifest. It distinguishes a new commit from drift.
    /// </summary>
    public const string DesiredHash = Prefix + "desired-hash";

    /// <summary>The annotation with the SHA of the last applied commit.</summary>
    public const string Commit = Prefix + "commit";

    /// <summary>
    /// The annotation with the sequence number of the last applied commit. A worker drops events that are strictly
    /// older.
    /// </summary>
    public const string Sequence = Prefix + "sequence";

    /// <summary>
    /// The annotation with the last applied spec, as JSON, of a resource that is not managed by Git. It shows which
    /// fields a user has changed since then.
    /// </summary>
    public const string AppliedSpec = Prefix + "applied-spec";

    /// <summary>
    /// The annotations in which 0.2.0 kept the fields of a cluster's status that have the same names. They stay valid,
    /// because a restore can bring them back. Only their migration reads them.
    /// </summary>
    public static ImmutableArray<string> FormerClusterRecords { get; } = [Prefix + "quotas", Prefix + "scaling"];

    /// <summary>
    /// The annotation with the time at which a delayed deletion is due. A user can replace it with a later time.
    /// </summary>
    public const string DeleteAt = Prefix + "delete-at";

    /// <summary>
    /// The label and annotations that record where an object came from. They are not part of the desired state. Stored
    /// resources can also have those whose values are now in <see cref="AppliedManifest"/>.
    /// </summary>
    public static ImmutableArray<string> Provenance { get; } =
    [
        Source,
        TakenFrom,
        DesiredHash,
        Commit,
        Sequence,
        AppliedSpec,
        DeleteAt,
        .. new[] { "change", "changed-in", "file" }.Select(name => Prefix + name),
    ];

    /// <summary>
    /// The annotation that requests one rebalance of a live KafkaCluster: <c>all</c>, <c>drain=3</c> or
    /// <c>fill=4,5</c>. It is removed when the replicas have been moved.
    /// </summary>
    public const string Rebalance = Prefix + "rebalance";

    /// <summary>The annotation that allows the deletion of a resource that others still reference.</summary>
    public const string Cascade = Prefix + "cascade";

    /// <summary>
    /// The annotation that requests a rotation of a KafkaUser's password or certificate. A user sets it to any new
    /// value, in Git or with kubectl. On the user's Secret, it records the value for which the credential was
    /// generated.
    /// </summary>
    public const string Rotate = Prefix + "rotate";

    /// <summary>
    /// The annotation on a user's Secret with the name of the credential that is in its grace period.
    /// </summary>
    public const string PreviousUserName = Prefix + "previous-user-name";

    /// <summary>The annotation on a user's Secret with the start of that grace period.</summary>
    public const string RotatedAt = Prefix + "rotated-at";

    /// <summary>The annotation on a Secret that has outlived its user. Its value is the name of that resource.</summary>
    public const string RetainedFor = Prefix + "retained-for";

    /// <summary>The annotation on a user's Secret with the revision of its newest password.</summary>
    public const string PasswordRevision = Prefix + "password-revision";

    /// <summary>
    /// The annotation that requests the rotation of a CA, on a KafkaCluster or on the Secret of the webhook's CA.
    /// </summary>
    public const string RotateCa = Prefix + "rotate-ca";

    /// <summary>The annotation with which a user approves a result until a date.</summary>
    public const string Approve = Prefix + "approve";

    /// <summary>The annotation in which the webhook records the value of an approval, a colon and its user.</summary>
    public const string ApprovedBy = Prefix + "approved-by";

    /// <summary>The annotation that blocks the changes of a resource or, on a source, of all its resources.</summary>
    public const string Suspend = Prefix + "suspend";

    /// <summary>The annotation with the phase of a change of a cluster's internal TLS or authorization.</summary>
    public const string Security = Prefix + "security";

    /// <summary>The annotation that pauses the restarts of a cluster.</summary>
    public const string Paused = Prefix + "paused";

    /// <summary>The annotation with the pods of a cluster that must not restart.</summary>
    public const string Hold = Prefix + "hold";

    /// <summary>The annotation on a source whose each new value requests an immediate fetch and pass.</summary>
    public const string ReconcileRequestedAt = Prefix + "reconcile-requested-at";

    /// <summary>
    /// The finalizer that delays the deletion of a KafkaCluster until its nodes have shut down in order, and of a
    /// KafkaUser or KafkaConnector until it has been removed from Kafka.
    /// </summary>
    public const string TeardownFinalizer = Prefix + "teardown";

    /// <summary>
    /// The label with the value <c>true</c> on the namespace in which the worker is installed. It is on the namespace
    /// because any tenant can label a pod, but not a namespace.
    /// </summary>
    public const string Operator = Prefix + "operator";

    /// <summary>
    /// The label with the value <c>true</c> on a namespace that has retained PVCs. The API server deletes such a
    /// namespace only if the webhook allows it.
    /// </summary>
    public const string RetainedVolumes = Prefix + "retained-volumes";

    /// <summary>
    /// The label on generated objects that names their owner. For a KafkaCluster, the value is its name. For a
    /// KafkaConnect, SchemaRegistry or RestProxy, the name has the prefix <c>connect.</c>, <c>registry.</c> or
    /// <c>proxy.</c>, which no cluster name can have. Backups and restores have <c>backup.</c> and <c>restore.</c>. One
    /// watch therefore finds all generated objects.
    /// </summary>
    public const string Cluster = Prefix + "cluster";

    /// <summary>
    /// The label with the role of a node: <c>broker</c>, <c>controller</c>, <c>combined</c> or <c>zookeeper</c>.
    /// </summary>
    public const string Role = Prefix + "role";

    /// <summary>The label with the name of a broker's entry in <c>spec.brokerPools</c>.</summary>
    public const string Pool = Prefix + "pool";

    private const int MaxLabelValueLength = 63;

    /// <summary>
    /// Returns whether a field manager writes without any user action. The prefix decides, because stored objects also
    /// have the field managers of the release that wrote them.
    /// </summary>
    public static bool IsAutomated(string? manager) =>
        manager is not (null or SetupManager or InstallManager)
        && (manager == FieldManager || manager.StartsWith($"{FieldManager}-", StringComparison.Ordinal))
        && !manager.StartsWith(CliManager, StringComparison.Ordinal);

    /// <summary>
    /// Returns the value of the <see cref="Source"/> label for a source: its name, such as <c>platform</c>, in the
    /// namespace <c>gitopskafka</c>, and otherwise its namespace and name, such as <c>payments_platform</c>. Names
    /// cannot contain an underscore, so two sources never have the same value.
    /// </summary>
    public static string SourceLabelOf(ResourceKey source)
    {
        var text = source.Namespace == "gitopskafka" ? source.Name : $"{source.Namespace}_{source.Name}";
        return text.Length <= MaxLabelValueLength ? text : $"{text[..46]}_{TextHash.Of(text)[..16]}";
    }

    /// <summary>The annotation on a StatefulSet with the ordinals of its detached pods, such as <c>2,3</c>.</summary>
    public const string DetachedPods = Prefix + "detached-pods";
}
