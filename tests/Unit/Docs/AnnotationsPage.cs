namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>
/// The catalog from which <c>docs/reference/annotations.md</c> is generated. A test compares it with the constants in
/// the code.
/// </summary>
internal static class AnnotationsPage
{
    private const string Prefix = "gitopskafka.io/";

    private static readonly string[][] Requests =
    [
        [
            "gitopskafka.io/approve",
            "Resource, KafkaOperation",
            "[Approves](../guides/deletion.md#approve-a-change) one result until a date, such as "
                + "`retention.ms=86400000 until 2027-02-01`. On a [KafkaOperation]"
                + "(../guides/operations.md#approve-or-cancel-an-operation), the result is "
                + "the one that `status.message` shows.",
        ],
        ["gitopskafka.io/cancel", "KafkaOperation", "`true` cancels an operation."],
        ["gitopskafka.io/approved-by", "Resource, KafkaOperation", "The webhook records the approval and its user."],
        [
            "gitopskafka.io/cascade",
            "A resource that others refer to",
            "`true` allows you to delete the resource with kubectl while other resources refer to it. A "
                + "deletion in Git is still blocked with `InUse`.",
        ],
        [
            "gitopskafka.io/clients-ca-secret",
            "KafkaCluster",
            "The name of the Secret with a user-provided [clients CA](../guides/listeners.md#tls-certificates).",
        ],
        [
            "gitopskafka.io/cluster-ca-secret",
            "KafkaCluster",
            "The name of the Secret with a user-provided [cluster CA](../guides/listeners.md#tls-certificates).",
        ],
        [
            "gitopskafka.io/delete-at",
            "KafkaTopic, Schema, KafkaConnector, KafkaMirror",
            "The end of a [deletion delay](../guides/deletion.md#deletion-delay), which the worker sets. To "
                + "postpone it, set a later RFC 3339 time. It has no effect outside a delay, or in a manifest "
                + "in Git. An invalid time, or one before `status.removal.notBefore`, keeps the object until you "
                + "correct it.",
        ],
        [
            "gitopskafka.io/hold",
            "KafkaCluster",
            "A comma-separated list of pods that a [rolling restart](../guides/upgrades.md#rolling-restarts) must "
                + "not restart.",
        ],
        [
            "gitopskafka.io/paused",
            "KafkaCluster",
            "`true` pauses all [rolling restarts](../guides/upgrades.md#rolling-restarts) of the cluster. "
                + "`false` resumes them.",
        ],
        [
            "gitopskafka.io/rebalance",
            "KafkaCluster",
            "Requests one [rebalance](../guides/scaling.md#rebalance-partitions): `all`, `drain=3` or `fill=4,5`. "
                + "Each value runs once, so add a suffix to repeat one, as in `all:2027-01`. "
                + "GitOpsKafka removes the annotation when the replicas have moved.",
        ],
        [
            "gitopskafka.io/reconcile-requested-at",
            "GitSource",
            "Each new value makes the reconciler [fetch the source](../guides/operations.md#apply-a-commit-now) now.",
        ],
        [
            "gitopskafka.io/replace",
            "KafkaCluster",
            "Requests the [replacement](../guides/node-maintenance.md#replace-a-node) of the node with this "
                + "ID. Each value runs once, so add a suffix to repeat one, as in `1:2027-01-10`. "
                + "GitOpsKafka removes the annotation when the old PVCs are gone.",
        ],
        [
            "gitopskafka.io/restart-for",
            "Kafka pod, KafkaConnector, KafkaMirror",
            "Requests one restart. The value is the reason. Each value "
                + "[runs once](../guides/operations.md#repeated-requests) for a pod, a connector or a mirror.",
        ],
        [
            "gitopskafka.io/rotate",
            "KafkaUser",
            "Each new value [rotates the credential](../guides/users.md#rotate-a-password-or-certificate) "
                + "once. The user's Secret records the last handled value.",
        ],
        [
            "gitopskafka.io/rotate-ca",
            "KafkaCluster, CA Secret of the webhook",
            "Each new value [rotates a CA](../guides/listeners.md#rotate-a-ca) once. On a KafkaCluster, the value "
                + "is `cluster`, `clients` or both, separated by a comma. To rotate again, add a suffix, such as "
                + "`cluster:2027-01`.",
        ],
        [
            "gitopskafka.io/suspend",
            "Resource",
            "Any value except `false` [suspends](../guides/operations.md#suspend-and-resume) the resource. On a "
                + "GitSource, it suspends the resources of that source.",
        ],
        [
            "gitopskafka.io/unused",
            "PVC",
            "You set it to `true` on a new PVC that [could never be "
                + "mounted](../guides/storage.md#replace-add-or-remove-a-volume). A commit that uses the volume's ID "
                + "again is blocked until you remove the annotation.",
        ],
    ];

    public static IEnumerable<string> RecordNames => Records.Select(row => row[0]);

    private static readonly string[][] Records =
    [
        [
            "gitopskafka.io/admission-mutations",
            "Generated objects",
            "The fields that mutating admission has changed, so that they do not count as drift.",
        ],
        ["gitopskafka.io/advertised", "Kafka pod", "The advertised addresses of the external listeners."],
        ["gitopskafka.io/applied-spec", "Resource that is not managed by Git", "The last applied spec, as JSON."],
        [
            "gitopskafka.io/detached-pods",
            "StatefulSet",
            "The ordinals of the pods that the worker manages, because they follow a [retired "
                + "broker](../guides/scaling.md#retire-a-broker).",
        ],
        [
            "gitopskafka.io/pool-spec",
            "StatefulSet and ConfigMap of a broker pool",
            "The spec with which the pool runs while it is being removed.",
        ],
        [
            "gitopskafka.io/previous-user-name",
            "Secret of a KafkaUser",
            "The name of the credential that is in its grace period.",
        ],
        [
            "gitopskafka.io/removed-volumes",
            "ConfigMap and StatefulSet of a role",
            "The [removed volumes](../guides/storage.md#replace-add-or-remove-a-volume) that are being "
                + "emptied, and those that no node uses any longer.",
        ],
        [
            "gitopskafka.io/retained-config",
            "PersistentVolumeClaim",
            "The number of brokers, and a hash of the configuration, with which a deleted cluster may return without an approval.",
        ],
        [
            "gitopskafka.io/retained-for",
            "Secret of a KafkaUser",
            "The KafkaUser that was removed with its cluster, and that gets this credential again if it returns.",
        ],
        ["gitopskafka.io/rotated-at", "Secret of a KafkaUser", "The start of that grace period."],
        ["gitopskafka.io/password-revision", "Secret of a KafkaUser", "The revision of its newest password."],
        [
            "gitopskafka.io/ca-rotated-for",
            "Secret with a CA key",
            "The last rotation request that was handled. The Secret of the webhook has all of them, one per line.",
        ],
        [
            "gitopskafka.io/ca-trusted-since",
            "Secret with certificates",
            "On a trust Secret, the time at which a CA was last added. On a Secret with node certificates, "
                + "the time at which the trusted cluster CAs last changed.",
        ],
        [
            "gitopskafka.io/internal-principals",
            "Kafka pod",
            "How far the node has [isolated](../guides/listeners.md#super-users) the internal principals.",
        ],
        ["gitopskafka.io/cluster-id", "PVC of a controller", "The ID of a cluster that has migrated from ZooKeeper."],
        [
            "gitopskafka.io/migration",
            "ConfigMaps and StatefulSets of Kafka nodes",
            "The state of a migration from ZooKeeper to KRaft.",
        ],
        ["gitopskafka.io/commit", "Resource", "The SHA of the last applied commit."],
        [
            "gitopskafka.io/config-hash",
            "Kafka, Kafka Connect, backup or restore pod",
            "The hash of the configuration that the pod reads only at startup.",
        ],
        [
            "gitopskafka.io/desired-hash",
            "Resource",
            "The hash of the last applied manifest. It distinguishes a new commit from drift. The value is `deleting`"
                + " once a worker has started to delete what the resource manages, and `releasing` if the"
                + " resource is removed with its cluster.",
        ],
        ["gitopskafka.io/rack", "Kafka pod", "The rack of the Kubernetes node that runs the pod."],
        [
            "gitopskafka.io/security",
            "KafkaCluster",
            "The current and the previous phase of a change of `internalTls` or `authorization`, as JSON.",
        ],
        [
            "gitopskafka.io/sequence",
            "Resource",
            "The sequence number of the last applied commit. Workers drop older requests. The number counts "
                + "commits, or is the time of the fetch in Unix milliseconds if the history is shallow. It never "
                + "decreases.",
        ],
        [
            "gitopskafka.io/taken-from",
            "Resource",
            "The source that previously owned the resource, and the hash of its manifest at that time.",
        ],
        ["gitopskafka.io/version", "Kafka or Kafka Connect pod", "The Kafka version that the pod runs."],
    ];

    private static readonly string[][] Labels =
    [
        [
            "gitopskafka.io/cluster",
            "Generated objects, and the PVC of a backup",
            "The name of the resource that the object belongs to. The prefix `connect.`, `registry.`, `proxy.`, "
                + "`backup.` or `restore.` marks a kind other than KafkaCluster. The ConfigMap "
                + "`gitopskafka-repository` has the value `repository.gitopskafka`.",
        ],
        [
            "gitopskafka.io/operator",
            "Namespace",
            "`true` on the namespace of the worker. The NetworkPolicies of the clusters require it.",
        ],
        [
            "gitopskafka.io/retained-volumes",
            "Namespace",
            "`true` while the namespace has retained PVCs. The webhook sets it, and denies the deletion of the namespace.",
        ],
        ["gitopskafka.io/pool", "Pods of a broker pool and their objects", "The name in `spec.brokerPools`."],
        ["gitopskafka.io/route-kind", "Service", "The kind of the route that leads to the Service."],
        ["gitopskafka.io/role", "Kafka pods and their objects", "`broker`, `controller`, `combined` or `zookeeper`."],
        ["gitopskafka.io/resource-uid", "KafkaOperation", "The UID of the resource that has the operation."],
        [
            "gitopskafka.io/mounted-by",
            "PersistentVolumeClaim",
            "The name of the cluster whose node mounts a PVC that lacks the other labels, such as a restored one.",
        ],
        [
            "gitopskafka.io/sla-history",
            "ConfigMap",
            "The name of the cluster whose canary results the ConfigMap stores.",
        ],
        [
            "gitopskafka.io/source",
            "Resource",
            "The source that applied the resource. A source prunes only the resources that have its label.",
        ],
    ];

    private static readonly string[][] Finalizers =
    [
        [
            "gitopskafka.io/teardown",
            "KafkaCluster, KafkaUser, KafkaConnector, KafkaMirror, KafkaRestore, KafkaTopic with `deletionPolicy: Delete`",
            "Delays the deletion until the nodes have [shut down in order](../guides/deletion.md#delete-a-cluster),"
                + " until the topic, user or connector has been removed from Kafka, or until a restore has removed its ACLs.",
        ],
    ];

    private static readonly string[][] FieldManagers =
    [
        [
            "gitopskafka",
            "Resources from Git, generated objects, Leases, and the reclaim policy that a cluster gives its PersistentVolumes.",
        ],
        ["gitopskafka-acceptance", "The fields `status.accepted` and `status.lastApplied`, when they alone change."],
        ["gitopskafka-blocks", "The condition `Blocked` and the fields `status.removal` and `status.approval`."],
        ["gitopskafka-cli", "The annotations that a command sets, such as an approval or a suspension."],
        ["gitopskafka-hand-applied", "The metadata that GitOpsKafka adds to resources that are not managed by Git."],
        ["gitopskafka-install", "The objects that `gitopskafka bootstrap` and `gitopskafka install` apply."],
        ["gitopskafka-rejections", "The condition `ApplyHealthy`."],
        [
            "gitopskafka-setup",
            "The GitSource of a Helm release, the label on its namespace, and `status.appliedDefaults`.",
        ],
        ["gitopskafka-status", "The status of resources."],
        [
            "gitopskafka-worker",
            "Single fields that the worker or the webhook sets on an existing object, such as an annotation, the "
                + "reclaim policy of a replaced PersistentVolume or the limit of a PodDisruptionBudget.",
        ],
    ];

    public static IEnumerable<string> Names =>
        new[] { Requests, Records, Labels, Finalizers, FieldManagers }.SelectMany(rows => rows.Select(row => row[0]));

    /// <summary>Returns the string constants that have the product's prefix or that name a field manager.</summary>
    public static HashSet<string> FindInCode()
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var constant in ProductCode.Constants)
        {
            if (constant.GetRawConstantValue() is not string value || value == Prefix)
                continue;

            var isApiVersion = constant.Name.EndsWith("ApiVersion", StringComparison.Ordinal);
            var isKey = value.StartsWith(Prefix, StringComparison.Ordinal) && !isApiVersion;
            if (isKey || constant.Name.EndsWith("Manager", StringComparison.Ordinal))
                names.Add(value);
        }

        return names;
    }

    public static string Generate()
    {
        var page = new MarkdownPage("Annotations and labels", nameof(AnnotationsPage));
        page.Add($"This page lists the metadata that GitOpsKafka reads and writes. The prefix `{Prefix}` is reserved.");
        page.Add("## Annotations that you set");
        page.AddTable(["Annotation", "Object", "Description"], Requests.Select(Row));
        page.Add("## Annotations that GitOpsKafka sets");
        page.Add(
            "Do not edit these annotations or copy them to your manifests. On resources, the webhook accepts them "
                + "[only from workers and administrators](../guides/tenants.md#who-is-trusted)."
        );
        page.AddTable(["Annotation", "Object", "Description"], Records.Select(Row));
        page.Add("## Labels");
        page.AddTable(["Label", "Object", "Description"], Labels.Select(Row));
        page.Add(
            """
            Generated workloads also have the standard labels `app.kubernetes.io/name` (`kafka`, `kafka-connect` or
            `karapace`), `app.kubernetes.io/instance` (the name of the resource) and `app.kubernetes.io/managed-by`
            (`gitopskafka`).
            """
        );
        page.Add("## Finalizers");
        page.AddTable(["Finalizer", "Object", "Description"], Finalizers.Select(Row));
        page.Add("## Field managers");
        page.Add(
            "`kubectl get -o yaml --show-managed-fields` shows these names. `gitopskafka-cli` and `gitopskafka-worker` "
                + "send merge patches, and the others use server-side apply. The prefix `gitopskafka-` is reserved."
        );
        page.AddTable(["Field manager", "Fields"], FieldManagers.Select(Row));
        return page.ToString();
    }

    private static string[] Row(string[] entry) => [MarkdownPage.Code(entry[0]), .. entry[1..]];
}
