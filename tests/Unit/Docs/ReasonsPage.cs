namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>
/// The catalog of reasons, from which <c>docs/reference/reasons.md</c> is generated. A test compares it with the
/// reasons that <see cref="ReasonScanner"/> finds.
/// </summary>
internal static class ReasonsPage
{
    private static readonly string[][] Progress =
    [
        ["AllNodesReady", "All nodes of the KafkaCluster are ready."],
        ["AllPodsReady", "All pods of the SchemaRegistry or RestProxy are ready."],
        ["AllWorkersReady", "All workers of the KafkaConnect are ready."],
        ["ConnectorReady", "The connector is in its desired state."],
        ["Deleting", "The resource is being deleted, and the worker has not finished removing it."],
        [
            "NodesNotReady",
            "The generated objects are up to date, but some pods are not ready. If this persists, check the" + " pods.",
        ],
        ["NodesOutdated", "Some nodes have not restarted with the current spec yet."],
        ["NotMadeYet", "The dependencies exist, but the generated objects have not been requested yet."],
        ["ObjectsOutdated", "The generated objects do not match the spec yet."],
        ["PartitionsMoving", "Replicas are being copied to other brokers."],
        ["Progressing", "A worker is applying a change. The message names the current step."],
        ["SchemaRegistered", "The schema is registered."],
        ["TasksNotReady", "Kafka Connect is rebalancing or restarting the tasks of the connector."],
        ["TopicReady", "The topic is up to date."],
        ["UserReady", "The user is up to date."],
        ["VolumesGrowing", "Volumes are being expanded."],
    ];

    private static readonly string[][] Failures =
    [
        [
            "AuthorityNotFound",
            "The cluster has no clients CA yet, or the key of that CA is lost.",
            "Wait for the cluster, or see [TLS certificates](../guides/tls.md).",
        ],
        ["BrokersNotReady", "A broker is unavailable, so no replica is moved.", "Restore the broker."],
        [
            "CertificateNotFound",
            "The certificate Secret of a listener does not exist.",
            "Create the Secret that the message names.",
        ],
        [
            "ClusterBeingDeleted",
            "The resource that this resource belongs to is being deleted.",
            "Recreate that resource, or remove this one.",
        ],
        [
            "ClusterNotFound",
            "A referenced cluster, registry or other resource does not exist or is being deleted.",
            "Commit the resource that the message names, or remove the reference.",
        ],
        [
            "ConfigurationPending",
            "The dynamic configuration of a KafkaCluster has not been applied yet.",
            "Restore the brokers. GitOpsKafka retries the change.",
        ],
        [
            "ConnectorFailed",
            "The connector or one of its tasks failed.",
            "Fix the error in the message, then [restart the "
                + "connector](../guides/kafka-connect.md#restart-a-failed-connector).",
        ],
        ["ConnectorNotTaken", "The Connect workers have not applied the connector configuration yet.", "Wait."],
        [
            "ConnectRollingOut",
            "Kafka Connect rejected the connector during a rolling restart.",
            "Wait. GitOpsKafka retries until the restart has finished.",
        ],
        [
            "DeadlineExceeded",
            "The change made no progress before its deadline.",
            "Check the pod or volume that the message names. GitOpsKafka retries the change.",
        ],
        [
            "KafkaClusterNotFound",
            "The KafkaCluster of a SchemaRegistry or RestProxy does not exist yet.",
            "Commit the KafkaCluster.",
        ],
        [
            "KafkaUnreachable",
            "The worker cannot connect to the brokers or to the Connect workers.",
            "See [Troubleshooting](../troubleshooting.md#a-resource-reports-kafkaunreachable).",
        ],
        [
            "KafkaUserNotFound",
            "The KafkaUser of a SchemaRegistry or RestProxy does not exist yet.",
            "Commit the KafkaUser.",
        ],
        [
            "NameTaken",
            "An object that GitOpsKafka must create already exists and has another owner.",
            "Delete the object that the message names, or choose another name.",
        ],
        [
            "NoPlaceForReplicas",
            "The brokers have no room for the new replicas.",
            "Add brokers, or lower the replication factor.",
        ],
        [
            "PartitionsNotMoved",
            "Kafka rejected a partition reassignment or its cancellation.",
            "Fix the error in the message.",
        ],
        [
            "PasswordNotFound",
            "The Secret or the key in `secretKeyRef` does not exist.",
            "Create it. The worker waits for it.",
        ],
        [
            "PluginNotFound",
            "Kafka Connect lacks a class that the same commit may add.",
            "Wait. If no rolling restart begins, the reason changes to `RefusedByKafka`.",
        ],
        [
            "RefusedByKafka",
            "Kafka or Kafka Connect rejected the request. The message contains the error.",
            "Correct the manifest and commit.",
        ],
        [
            "RefusedByRegistry",
            "The registry rejected the schema, usually because it is incompatible.",
            "Commit a compatible schema, or change `spec.compatibility`.",
        ],
        ["RegistryBehind", "The schema is registered, but the queried registry pod has not read it yet.", "Wait."],
        [
            "RegistryUnreachable",
            "No registry pod responds, or a referenced schema is not registered yet.",
            "Check the pods of the registry or the referenced Schema.",
        ],
        [
            "ReplicasBehind",
            "Replicas must be in sync before the change can continue.",
            "Wait, or restore the broker that lags.",
        ],
        [
            "SchemaRegistryNotFound",
            "The SchemaRegistry of a RestProxy does not exist yet.",
            "Commit the SchemaRegistry.",
        ],
        [
            "Unreadable",
            "The live resource does not match the schema of its kind. This can also block a change.",
            "Apply a valid manifest.",
        ],
    ];

    private static readonly string[][] Blocks =
    [
        [
            "BeingDeleted",
            "Git contains the resource, but the live resource is being deleted.",
            "Wait. GitOpsKafka recreates the resource when the deletion is complete.",
        ],
        [
            "BrokersCannotBeDrained",
            "The replicas of the brokers that are to be drained do not fit on the other brokers.",
            "Keep more brokers, or lower the replication factor of the topics in the message. See "
                + "[Scaling](../guides/scaling.md).",
        ],
        [
            "DeletionProtected",
            "The resource has `deletionProtection: true`. A deletion with kubectl fails with the same " + "reason.",
            "Set the field to `false` in a separate commit first.",
        ],
        [
            "DriftReportOnly",
            "The resource has [drifted](../guides/drift.md), and drift is only reported.",
            "Commit the change, or revert it in the cluster.",
        ],
        ["EmptyRevision", "The commit has no manifests, so no resource is deleted.", "Keep at least one manifest."],
        [
            "FinalizeNotApproved",
            "The upgrade waits for approval before the metadata version is raised.",
            "Set the annotation `gitopskafka.io/finalize`. See [Kafka upgrades](../guides/upgrades.md).",
        ],
        [
            "HeldByAnotherSource",
            "Another source contains the same resource and owns it. The GitSource reports this reason too.",
            "Remove the manifest from one of the repositories.",
        ],
        [
            "InternalTlsChange",
            "The commit changes `spec.internalTls` of a running cluster.",
            "Revert the change, or create a new cluster and migrate the data.",
        ],
        [
            "InUse",
            "The commit deletes a resource that other resources refer to.",
            "Delete those resources first or in the same commit.",
        ],
        [
            "ManifestIgnored",
            "[`.sourceignore`](../repositories.md#ignore-files) hides a file that describes, or may "
                + "describe, the resource. The resource is neither updated nor deleted.",
            "To manage the resource, negate the pattern. To delete the resource, delete the file that the "
                + "message names.",
        ],
        [
            "ManifestTooLarge",
            "The manifest does not fit into an event.",
            "Reduce it to the [size limit](../limits.md#manifests).",
        ],
        [
            "MetadataMove",
            "The change would move the metadata log to another volume.",
            "Revert the field that the message names. See [Storage](../guides/storage.md).",
        ],
        [
            "MetadataTooNew",
            "The requested Kafka version cannot read the metadata, because the upgrade was finalized.",
            "Revert the change to `spec.version`.",
        ],
        [
            "ModeChange",
            "The commit switches a cluster between ZooKeeper and KRaft.",
            "Revert the change to `spec.zookeeper`, or create a new cluster.",
        ],
        [
            "NameChange",
            "The change would give the user another name in Kafka.",
            "Revert the change, or create a new KafkaUser.",
        ],
        [
            "NoListener",
            "The cluster has no listener that accepts the user of a KafkaConnect, SchemaRegistry or " + "RestProxy.",
            "Add a matching listener, or change `spec.userRef`.",
        ],
        [
            "NotServed",
            "A SchemaRegistry or RestProxy violates a rule in combination with the live resources that it "
                + "refers to.",
            "Fix the violations in the message.",
        ],
        [
            "PartitionsCannotDecrease",
            "The topic has more partitions than the manifest requests.",
            "Raise `spec.partitions`, or delete and recreate the topic.",
        ],
        [
            "Paused",
            "The reconciler runs with `--paused`, or the GitSource is suspended.",
            "Remove the flag, or set `spec.suspend: false`.",
        ],
        [
            "RulesBroken",
            "A resource that is not managed by Git violates [rules](rules.md).",
            "Fix the violations in the message.",
        ],
        [
            "SourceUnread",
            "The manifest may have moved to a source that has no active commit.",
            "Fix or delete [that " + "GitSource](../guides/git-sources.md#deletions-while-a-source-is-unreadable).",
        ],
        [
            "StaticQuorum",
            "The commit changes the number of controllers, but `kraft.version` is 0.",
            "Upgrade `kraft.version` with `kafka-features.sh`, or revert the change.",
        ],
        [
            "StillWanted",
            "A resource was renamed, and deleting the old resource would delete its topic, user or subject.",
            "See [Renamed resources](../guides/retries.md#renamed-resources).",
        ],
        [
            "StorageChange",
            "The commit changes the storage of a running cluster in an unsupported way.",
            "Revert the change. See [Storage](../guides/storage.md).",
        ],
        [
            "TooManyDeletes",
            "The commit deletes more resources than the limit allows, so none of them is deleted.",
            "Delete them in several commits, or raise `--maximum-deletes` of the reconciler or "
                + "`spec.maximumDeletes` of the GitSource.",
        ],
        [
            "UpgradeWaits",
            "The upgrade waits for another cluster to be upgraded and healthy.",
            "Wait, or check the cluster that the message names. See [Kafka " + "upgrades](../guides/upgrades.md).",
        ],
        [
            "VolumesCannotGrow",
            "A PVC has no storage class, or its class does not allow expansion.",
            "Set `allowVolumeExpansion: true` on the class, or revert the change.",
        ],
        [
            "VoterChange",
            "The number of controllers or ZooKeeper servers cannot change in the requested way.",
            "Revert the change. See [Scaling](../guides/scaling.md).",
        ],
    ];

    private static readonly string[][] Sources =
    [
        [
            "AuthenticationFailed",
            "The Git server rejected the credentials.",
            "Check the [credentials](../guides/git-access.md).",
        ],
        [
            "BranchNotFound",
            "The repository has no such branch, or no default branch.",
            "Correct the branch, or push it.",
        ],
        [
            "CacheUnusable",
            "The reconciler cannot use its local copy of the repository.",
            "Check the free space and permissions of `Git:CacheDirectory`.",
        ],
        [
            "CertificateInvalid",
            "The TLS certificate of the Git server cannot be verified.",
            "Configure the CA of the server, or renew its certificate.",
        ],
        [
            "HostKeyUnknown",
            "The SSH host key of the server is not among the known hosts.",
            "Verify the key and add it to the known hosts.",
        ],
        [
            "InvalidSpec",
            "The spec does not name a repository that the reconciler can track.",
            "Correct the field that the message names.",
        ],
        ["NameTaken", "The reconciler's own source has the same name.", "Rename the GitSource."],
        ["PathNotFound", "The commit has no folder at the configured path.", "Correct the path."],
        ["Reading", "The reconciler is reading the repository for the first time.", "Wait."],
        ["RepositoryEmpty", "The repository has no commits.", "Push a commit."],
        ["RepositoryMoved", "The server redirects to another address.", "Update the URL."],
        [
            "RepositoryNotFound",
            "The repository does not exist, or the credentials cannot access it.",
            "Check the URL and the permissions.",
        ],
        [
            "RepositoryTooLarge",
            "A fetch exceeded a [size limit](../limits.md#repository).",
            "Lower `Git:FetchDepth`, or raise `Git:MaxFetchBytes`.",
        ],
        [
            "RepositoryUnreadable",
            "The repository or the response of the server is damaged or unsupported.",
            "Follow the message.",
        ],
        ["RevisionInForce", "The newest commit is active.", "None."],
        [
            "RevisionRejected",
            "The newest commit has errors. The last valid commit stays active.",
            "Run `gitopskafka validate`, and push a fix.",
        ],
        [
            "SecretUnusable",
            "A Secret or file with credentials is missing, unreadable or incomplete.",
            "Fix the Secret or file that the message names.",
        ],
        ["SignersUnusable", "The keys that may sign commits cannot be read.", "Fix the list of signers."],
        ["Suspended", "The GitSource is suspended.", "To resume, set `spec.suspend: false`."],
        ["Timeout", "The Git server did not respond in time.", "Check the server, or raise `Git:Timeout`."],
        [
            "Unreachable",
            "The reconciler cannot connect to the Git server.",
            "Check the URL, DNS, proxy and network policies.",
        ],
    ];

    private static readonly string[][] HealthChecks =
    [
        [
            "AllInSync",
            "`PartitionsHealthy=True`",
            "All partitions have a leader, and all replicas are in sync.",
            "None.",
        ],
        [
            "OfflinePartitions",
            "`PartitionsHealthy=False`",
            "A partition has no leader, so clients cannot read or write it.",
            "Restore the brokers that have its replicas.",
        ],
        [
            "UnderMinimumInSync",
            "`PartitionsHealthy=False`",
            "A partition has fewer in-sync replicas than `min.insync.replicas`.",
            "Restore the brokers that are down or lag.",
        ],
        [
            "UnderReplicated",
            "`PartitionsHealthy=False`",
            "A replica is out of sync. This is expected while a broker restarts.",
            "If it persists, check the broker.",
        ],
        ["VotersFollow", "`QuorumHealthy=True`", "All voters are caught up with the leader.", "None."],
        [
            "MajorityLost",
            "`QuorumHealthy=False`",
            "Most voters are not ready, so topics and configuration cannot change.",
            "Restore the pods that the message names.",
        ],
        ["NoLeader", "`QuorumHealthy=False`", "The quorum has no leader.", "Check the logs of the controllers."],
        [
            "VotersLag",
            "`QuorumHealthy=False`",
            "A voter lags by more than `HealthChecks:MaxVoterLag`.",
            "Check the pod that the message names.",
        ],
        [
            "VotersMissing",
            "`QuorumHealthy=False`",
            "A ZooKeeper server is not part of the quorum.",
            "Restore the pod that the message names.",
        ],
        [
            "QuorumSilent",
            "`QuorumHealthy=Unknown`",
            "The state of the quorum cannot be read.",
            "If it persists, see [Controller recovery](../guides/controller-recovery.md).",
        ],
        ["DiskSpaceLeft", "`DiskHealthy=True`", "Disk usage is below the threshold on all brokers.", "None."],
        [
            "DiskNearlyFull",
            "`DiskHealthy=False`",
            "Disk usage has reached `HealthChecks:MaxDiskUsage`.",
            "[Expand the volumes](../guides/storage.md).",
        ],
        [
            "LogDirOffline",
            "`DiskHealthy=False`",
            "A broker cannot write to one of its log directories.",
            "Check the volume and the log of the broker.",
        ],
        [
            "LogDirsUnknown",
            "`DiskHealthy=Unknown`",
            "Some brokers did not report their log directories.",
            "Check the brokers that the message names.",
        ],
        ["CertificatesValid", "`CertificatesHealthy=True`", "No certificate is overdue for renewal.", "None."],
        [
            "CertificateExpired",
            "`CertificatesHealthy=False`",
            "A certificate has expired.",
            "Replace it. See [TLS certificates](../guides/tls.md).",
        ],
        [
            "CertificateExpires",
            "`CertificatesHealthy=False`",
            "A certificate is long overdue for renewal.",
            "Replace a user-provided certificate. Otherwise, check the log of the worker.",
        ],
        [
            "CertificateProblem",
            "`CertificatesHealthy=False`",
            "A CA or a user-provided certificate cannot be used.",
            "Follow the message, which names the Secret.",
        ],
        [
            "CertificatesUnread",
            "`CertificatesHealthy=Unknown`",
            "The worker has not read the certificates yet.",
            "Wait.",
        ],
        [
            "KafkaUnreachable",
            "`Unknown`",
            "Kafka did not respond to the check.",
            "See [Troubleshooting](../troubleshooting.md#a-resource-reports-kafkaunreachable).",
        ],
        [
            "NoBrokerReady",
            "`Unknown`",
            "No broker is ready, so the check cannot run.",
            "Check the pods of the brokers.",
        ],
    ];

    private static readonly string[][] KubernetesEvents =
    [
        [
            "AddressPending",
            "A broker waits for the load balancer to assign its [external address](../guides/listeners.md).",
            "If it persists, check the Service in the message.",
        ],
        [
            "CertificateNotLoaded",
            "A node has not loaded its new certificate after several minutes.",
            "Follow the message.",
        ],
        ["ChangeApplied", "The live state now matches the change.", "None."],
        ["ChangeBlocked", "A change became [blocked](#blocked-changes).", "See the reason at the end of the message."],
        ["ChangeFailed", "An attempt to apply the change [failed](#failures-and-waits).", "Follow the message."],
        ["ChangeStarted", "A worker started a change. The message names the commit.", "None."],
        ["ChangeSuperseded", "A newer change of the same resource replaced this change.", "None."],
        ["ChangeUnblocked", "The change is no longer blocked.", "None."],
        ["ChangeUnchanged", "The live state already matched the change.", "None."],
        [
            "ConfigurationReverted",
            "Kafka rejected a value, so the worker restored the values that the brokers run with.",
            "Correct or revert the commit.",
        ],
        ["DeletingBrokers", "The brokers of a deleted cluster are terminating.", "None."],
        ["DeletingControllers", "The controllers of a deleted cluster are terminating.", "None."],
        ["DeletingVolumes", "The worker is deleting the PVCs of roles with `storage.reclaimPolicy: Delete`.", "None."],
        ["DeletingZooKeeper", "The ZooKeeper servers of a deleted cluster are terminating.", "None."],
        ["ForgetRequest", "A CA rotation request was removed, so the same value can be used again.", "None."],
        ["HandOutTrust", "The worker updated only the truststores, because the key of the CA is lost.", "None."],
        ["IssueLeaves", "The worker issued certificates for nodes or for itself.", "None."],
        [
            "LeavingObjects",
            "The cluster is deleted with `--cascade=orphan`, so its generated objects are kept.",
            "None.",
        ],
        ["MakeAuthority", "The worker generated the first CA, or adopted a user-provided CA.", "None."],
        [
            "NodeHasNoRack",
            "A broker cannot start, because its Kubernetes node has no rack label.",
            "Label the node. See [Rack awareness](../guides/rack-awareness.md).",
        ],
        [
            "NoteLostKey",
            "The Secret with the key of a CA was deleted, so a rotation to a new CA begins.",
            "Update the CA that clients trust. See [TLS certificates](../guides/tls.md).",
        ],
        [
            "ObjectsWritten",
            "The worker created, updated or deleted Kubernetes objects. One event lists all objects of a " + "step.",
            "None.",
        ],
        [
            "PrepareAuthority",
            "A CA rotation began. The new CA does not issue certificates yet.",
            "See [Rotate a CA](../guides/tls.md#rotate-a-ca).",
        ],
        [
            "Progressing",
            "Nodes are restarting, volumes are expanding or data is moving, or the change is waiting for "
                + "another resource of the same commit.",
            "None.",
        ],
        ["PromoteAuthority", "The new CA now issues certificates.", "None."],
        ["PublishTrust", "The worker published the trusted CA certificates.", "None."],
        [
            "SettingsTold",
            "The worker updated the dynamic configuration of running brokers, without a restart.",
            "None.",
        ],
        ["TakeCertificates", "The worker copied the user-provided listener certificates to the nodes.", "None."],
        ["TornDown", "The deletion of the cluster is complete.", "None."],
        [
            "ValidationSkipped",
            "The brokers did not respond, so the change continues although Kafka has not validated the "
                + "configuration.",
            "Check that the change completes.",
        ],
        ["VoteGiven", "A controller was added to the metadata quorum as a voter.", "None."],
        ["VoteTaken", "A controller was removed from the metadata quorum.", "None."],
    ];

    public static IEnumerable<string> Names =>
        new[] { Progress, Failures, Blocks, Sources, HealthChecks, KubernetesEvents }.SelectMany(rows =>
            rows.Select(row => row[0])
        );

    public static string Generate()
    {
        var page = new MarkdownPage("Reasons", nameof(ReasonsPage));
        page.Add(
            """
            A reason is the one-word cause in a status condition, a Kubernetes event or an [audit log event](events.md).
            The message next to it has the details. If you do not know the reason yet, start with
            [Troubleshooting](../troubleshooting.md).
            """
        );
        string[] header = ["Reason", "Meaning", "Remedy"];
        page.Add("## Ready and in progress");
        page.Add("These reasons appear in the conditions `Ready` and `Reconciling`.");
        page.AddTable(["Reason", "Meaning"], Progress.Select(Row));
        page.Add("## Failures and waits");
        page.Add(
            """
            These reasons appear in the conditions `Ready`, `Reconciling`, `RetryPending` and `Stalled`, and in
            `change.failed`. If the Kubernetes API server rejects a write, the failure has the reason that the API server
            returned, such as `Forbidden` or `Invalid`. See [Retries](../guides/retries.md#retries).
            """
        );
        page.AddTable(header, Failures.Select(Row));
        page.Add("## Blocked changes");
        page.Add("These reasons appear in the condition `Blocked`, in `change.blocked` and in `gitopskafka plan`.");
        page.AddTable(header, Blocks.Select(Row));
        page.Add("## Git sources");
        page.Add("These reasons appear in the conditions of a GitSource.");
        page.AddTable(header, Sources.Select(Row));
        page.Add("## Cluster health");
        page.Add(
            "These reasons appear in the [health conditions](../guides/monitoring.md#cluster-health) of a KafkaCluster."
        );
        page.AddTable(["Reason", "Condition", "Meaning", "Remedy"], HealthChecks.Select(Row));
        page.Add("## Kubernetes events");
        page.Add("`kubectl events` shows these reasons, and also those of the [health conditions](#cluster-health).");
        page.AddTable(header, KubernetesEvents.Select(Row));
        return page.ToString();
    }

    private static string[] Row(string[] entry) => [MarkdownPage.Code(entry[0]), .. entry[1..]];
}
