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
        ["Deleting", "The resource is being deleted. The message names the current step or the error that delays it."],
        ["GroupReady", "The group is configured, and its offset reset is applied."],
        [
            "NodesNotReady",
            "The generated objects are up to date, but some pods are not ready. If this persists, check the" + " pods.",
        ],
        [
            "Converting",
            "The cluster is changing its internal TLS or its authorization, or splitting its combined nodes.",
        ],
        ["Migrating", "The cluster is migrating to KRaft, or returning to ZooKeeper."],
        ["NodesOutdated", "Some nodes have not restarted with the current spec yet."],
        ["NotMadeYet", "The generated objects, quotas or log levels have not been requested yet."],
        ["ObjectsOutdated", "The generated objects do not match the spec yet."],
        [
            "PartitionsMoving",
            "Partitions are being reassigned after brokers were added or removed, or a KafkaTopic is waiting "
                + "for a reassignment of its partitions to finish.",
        ],
        ["Progressing", "A worker is applying a change. The message names the current step."],
        ["SchemaRegistered", "The schema is registered."],
        [
            "TasksNotReady",
            "The connector or its tasks have not reached the desired state yet, or they failed and are "
                + "restarted automatically.",
        ],
        ["TopicReady", "The last accepted change was applied."],
        ["UserReady", "The last accepted change was applied."],
        ["VolumesGrowing", "Volumes are being expanded."],
        [
            "WaitingForBrokers",
            "A new topic waits until all brokers of a new cluster have started, so that its partitions are spread.",
        ],
        ["WaitingForKafka", "Kafka accepted a change of the topic and does not report it yet."],
    ];

    private static readonly string[][] Failures =
    [
        [
            "AuthorityNotFound",
            "The certificate of a KafkaUser cannot be issued, because the cluster has no usable clients CA.",
            "Wait for the cluster, or see [TLS certificates](../guides/listeners.md#tls-certificates).",
        ],
        [
            "WaitingForOwner",
            "An older resource still holds the name of the topic, user, subject or connector, usually during a move.",
            "Keep the manifest. Fix the connection of its server, or resolve the block of the older resource.",
        ],
        [
            "CertificateOutdated",
            "Several certificates of a KafkaUser have ACLs, and its Secret does not show which is the newest.",
            "Rotate the certificate, or remove the ACLs of the older names in Kafka, as the message describes.",
        ],
        [
            "CredentialRevoked",
            "A KafkaUser would get a password or a certificate name that was revoked, as after a restore of its Secret.",
            "Provide a valid password, or use another user name. See [Revoked credentials](../guides/users.md#revoked-credentials).",
        ],
        [
            "PasswordOutdated",
            "Kafka has a newer password than the Secret of a KafkaUser, as after a restore of etcd.",
            "[Rotate the password](../guides/users.md#rotate-a-password-or-certificate).",
        ],
        [
            "PasswordUnverified",
            "A change would set the password of a KafkaUser again, but no login shows that Kafka still has it.",
            "Let the worker reach a SCRAM listener, or rotate the password.",
        ],
        [
            "PrivilegedName",
            "The certificate of a KafkaUser could be a node or another super user on the internal ports of a cluster. "
                + "It is not issued or renewed, but an existing one stays valid.",
            "Separate the CAs as the message describes. If no certificate was issued, you can use another user name.",
        ],
        [
            "CredentialNotPropagated",
            "A new user or a rotation waits, because a broker has not applied the password or the ACLs yet.",
            "Check the brokers that the message names. A graceful rotation keeps the current credential valid.",
        ],
        [
            "BrokersNotReady",
            "The replication factor of a topic cannot change while a broker is unavailable.",
            "Restore the brokers that the message names.",
        ],
        [
            "CertificateNotFound",
            "A KafkaUser is waiting for the Secret with the user-provided certificate of a listener.",
            "Create the Secret that the message names.",
        ],
        [
            "ClusterBeingDeleted",
            "The KafkaCluster, KafkaConnect or SchemaRegistry of this resource is being deleted.",
            "Recreate the resource that the message names, or remove this resource.",
        ],
        [
            "ClusterNotFound",
            "A referenced resource, such as a cluster or a registry, does not exist or is being deleted. A "
                + "KafkaConnect also reports this reason while a dependency is not ready.",
            "Commit the resource that the message names, or remove the reference.",
        ],
        [
            "ConfigurationPending",
            "A change of the dynamic configuration or of a registry's compatibility level timed out before the "
                + "running servers confirmed it. If another change replaces the waiting one, the retry counts as "
                + "drift, so it is not applied while drift is only reported.",
            "Check that the worker can connect to the brokers or the registry. GitOpsKafka retries the change.",
        ],
        [
            "ConnectorFailed",
            "The connector or one of its tasks failed.",
            "Fix the error in the message, then [restart the "
                + "connector](../guides/kafka-connect.md#restart-a-failed-connector).",
        ],
        ["ConnectorNotTaken", "The Connect workers have not applied the connector configuration yet.", "Wait."],
        [
            "ConnectUnreachable",
            "Kafka Connect does not respond, so the state of the connector is unknown.",
            "Check the KafkaConnect or ExternalKafkaConnect. The status recovers when it responds.",
        ],
        [
            "NoTasks",
            "The connector has been running for a minute without tasks, so it copies no records. MirrorMaker's "
                + "connectors are exempt.",
            "Search the log of the Connect workers for `Failed to reconfigure connector's tasks`, and check that the "
                + "connector selects any tables or files.",
        ],
        [
            "ConnectRollingOut",
            "Kafka Connect rejected the connector during a rolling restart.",
            "Wait. GitOpsKafka retries until the restart has finished.",
        ],
        [
            "ClusterUnreachable",
            "`Ready` of a topic, a user or an observed connector is `Unknown`, because its cluster is unreachable. "
                + "Topics and users report it after 2 minutes.",
            "Run `gitopskafka status` for the cluster. The condition returns to its last value "
                + "when the cluster responds.",
        ],
        [
            "DeadlineExceeded",
            "The change made no progress before its deadline.",
            "The message names what the change was waiting for. Check that object. GitOpsKafka retries the change.",
        ],
        [
            "DeletionDenied",
            "The deletion gate stopped a write that would destroy what the resource does not manage.",
            "Nothing was deleted. If another resource declares the object, rename or remove that resource.",
        ],
        [
            "DeletionUnconfirmed",
            "Git may have changed since a deletion was requested, because the request is old or a head is unknown.",
            "Wait. The reconciler requests the deletion again if the manifest is still missing.",
        ],
        [
            "UpdateUnconfirmed",
            "An update cannot be undone, and Git may have changed since its request.",
            "Wait. The reconciler requests the update again if Git still has it and it is not suspended.",
        ],
        [
            "KafkaClusterNotFound",
            "The KafkaCluster of a resource that runs pods does not exist yet.",
            "Commit the KafkaCluster.",
        ],
        [
            "KafkaUnreachable",
            "A request to the brokers or to the Connect workers failed with a temporary error, or a deleted "
                + "user or connector has not been removed from Kafka yet.",
            "See [Troubleshooting](../troubleshooting.md#a-resource-reports-kafkaunreachable).",
        ],
        [
            "MutationQuotaExceeded",
            "Kafka's quota `controller_mutation_rate` delays the creation, expansion or deletion of a topic.",
            "Wait, or raise the quota.",
        ],
        [
            "KafkaUserNotFound",
            "The KafkaUser of a SchemaRegistry or RestProxy does not exist yet.",
            "Commit the KafkaUser.",
        ],
        [
            "NameTaken",
            "An object that GitOpsKafka must create already exists and does not belong to this resource.",
            "Find out who owns the object, and [resolve the conflict](../troubleshooting.md#a-resource-reports-nametaken). "
                + "For a KafkaUser, set `spec.secret.name` to another name.",
        ],
        [
            "FieldNotSupported",
            "The API server does not know a field of a generated object, or drops it because its feature gate is off.",
            "Remove the field that the message names, or enable its feature gate. For a plugin image, use "
                + "`delivery: InitContainer`.",
        ],
        [
            "NoPlaceForReplicas",
            "The replication factor exceeds the number of available brokers, or no eligible broker has enough"
                + " free disk space for a new replica.",
            "Add brokers, expand their volumes, or lower the replication factor.",
        ],
        [
            "PartitionsNotMoved",
            "Kafka rejected a partition reassignment or its cancellation.",
            "Fix the error in the message.",
        ],
        [
            "CredentialInvalid",
            "Clients cannot log in as a SCRAM user, because its name is not ASCII, or its provided password has a "
                + "character such as a final newline.",
            "[Correct the Secret](../guides/users.md#provide-a-password), or replace the user with one that has an "
                + "ASCII name.",
        ],
        [
            "PasswordNotFound",
            "The Secret or the key in `secretKeyRef` of a KafkaUser does not exist, or the value is empty.",
            "Store the password in the Secret and key that the message names.",
        ],
        [
            "OffsetChangeFailed",
            "Kafka Connect responded to `spec.offsets` with an error, usually because the connector rejects the "
                + "offsets. The connector stays stopped, and the request is retried.",
            "If the error persists, correct or remove the request.",
        ],
        [
            "OffsetRequestFailed",
            "The request in `spec.offsets` of a ready connector was canceled, or its result is unknown.",
            "Check the offsets. Then remove the request, or give it a new ID.",
        ],
        [
            "PluginNotFound",
            "Kafka Connect cannot find a class that the connector uses. The worker waits 10 seconds, because "
                + "the same commit may add the plugin.",
            "Wait. If no rolling restart begins, the reason changes to `RefusedByKafka`. In that case, "
                + "correct the class name, or add the plugin to the KafkaConnect.",
        ],
        [
            "RefusedByKafka",
            "Kafka or Kafka Connect rejected the request. The message contains the error. The rejected deletion "
                + "of a user is retried every minute, and that of a topic whose resource is already deleted every 5 "
                + "minutes. A connector is retried after the next rolling restart of its KafkaConnect.",
            "Correct the manifest and commit.",
        ],
        [
            "RefusedByRegistry",
            "The registry rejected the request, usually because the schema is incompatible. A rejected schema"
                + " also blocks the change with this reason.",
            "Commit a compatible schema, or change `spec.compatibility` of the Schema or its registry.",
        ],
        ["RegistryBehind", "The schema is registered, but the queried registry pod has not read it yet.", "Wait."],
        [
            "RegistryUnreachable",
            "A request to the registry failed with a temporary error, or the admin user cannot access the subject. "
                + "After two failed checks of a registry, `Ready` of its Schemas is `Unknown`.",
            "Follow the message. Check the pods of the registry or the permissions of the admin user.",
        ],
        [
            "ReplicasBehind",
            "A topic change is waiting, because a partition has no in-sync replica, or because a replica "
                + "cannot be removed while its partition is under-replicated.",
            "Wait, or restore the brokers of the partition that the message names.",
        ],
        [
            "SchemaIdsLost",
            "The registry has lost schema IDs that records may use, or has assigned them to other schemas. Every "
                + "registration in it is blocked with this reason.",
            "[Restore the registry, or accept the loss](../guides/schemas.md#lost-schema-ids).",
        ],
        [
            "ReferenceNotRegistered",
            "A Schema references a version that the registry lacks, or a subject that no Schema has registered. The "
                + "worker retries.",
            "Register the version that the message names, or [omit it](../guides/schemas.md#references).",
        ],
        [
            "SubjectReferenced",
            "The registry does not delete the subject, because another subject references it. The worker retries.",
            "Delete the subject that the message names, or restore the manifest.",
        ],
        [
            "SchemaRegistryNotFound",
            "The SchemaRegistry of a RestProxy does not exist yet.",
            "Commit the SchemaRegistry.",
        ],
        [
            "Unreadable",
            "The live resource does not match the schema of its kind. This can also block a change. It was "
                + "written while the webhook was bypassed, or before the schema became stricter. Its pods keep "
                + "running.",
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
            "BrokerIdConflict",
            "A pool would take the ID of a broker of another pool, which may still be draining.",
            "Choose another `firstId`, or wait until the removed brokers are gone. See [Broker "
                + "pools](../guides/scaling.md#broker-pools).",
        ],
        [
            "BrokersCannotBeDrained",
            "The remaining brokers are too few, or have too little free disk space, for the replicas of the "
                + "drained brokers.",
            "Keep more brokers, expand the volumes of the remaining brokers, or lower the replication factor "
                + "of the topics in the message. See [Scaling](../guides/scaling.md#add-or-remove-brokers).",
        ],
        [
            "DeclaredTwice",
            "An older resource manages the same topic, user, subject or connector on the same server.",
            "Remove one of the two manifests. See [Duplicates](../guides/operations.md#duplicates).",
        ],
        [
            "DelayedDeletionPending",
            "The change follows the [delayed](../guides/deletion.md#deletion-delay) or blocked deletion of "
                + "another resource.",
            "See the status of that resource.",
        ],
        [
            "DeletionDelayed",
            "Git lacks the resource, and its [deletion delay](../guides/deletion.md#deletion-delay) is running.",
            "To keep the data, restore the manifest. The message has the deadline, or the reason why the object is kept.",
        ],
        [
            "DeletionDue",
            "The deletion delay is over. The reconciler requests the deletion if Git still lacks the resource.",
            "If this persists, check the other conditions, and that the reconciler is running.",
        ],
        [
            "DeletionProtected",
            "The resource has `spec.deletionProtection: true`. A protected resource that is already "
                + "terminating reports this reason in `Stalled`.",
            "Set the field to `false` in a separate commit first. If the resource is already terminating, set"
                + " the field with kubectl.",
        ],
        [
            "DriftReportOnly",
            "The resource has [drifted](../guides/kubectl.md#drift-detection), and drift is only reported.",
            "Commit the change, or revert it in the cluster.",
        ],
        [
            "EventClusterRequirement",
            "The change would make the [event cluster](../guides/production.md#event-cluster) unusable or "
                + "unprotected. Its resources must keep deletion protection, the listener `events` with mTLS, "
                + "authorization, retained volumes, unlimited retention, and the default Secret names and ACLs.",
            "Set the fields that the message names.",
        ],
        [
            "EmptyRevision",
            "The commit has no manifests, so no resource is deleted.",
            "Restore the manifests. To remove all resources, approve the commit.",
        ],
        [
            "FinalizeNotApproved",
            "All nodes run the new Kafka version, but `spec.upgrade.finalize` is `Manual`, so the metadata "
                + "version is not raised yet. The end of a migration or of a permissive phase can wait in the same way.",
            "Approve it as the message says. See [Kafka " + "upgrades](../guides/upgrades.md#delay-finalization).",
        ],
        [
            "HandoverPending",
            "The resource was renamed or moved. It is deleted, without its object, when its successor is Ready.",
            "None. If the block lasts, check the status of the successor.",
        ],
        [
            "HeldByAnotherSource",
            "Another source contains the same resource and owns it. This reason appears in the status of the "
                + "GitSource, not of the resource.",
            "Remove the manifest from one of the repositories.",
        ],
        [
            "InternalPrincipalsChange",
            "The commit adds an OAuth listener to a cluster whose internal principals are not isolated yet.",
            "Remove the listener, and [isolate the principals](../guides/listeners.md#super-users) first.",
        ],
        [
            "InternalTlsChange",
            "The commit changes `spec.internalTls` of a cluster with ZooKeeper, a listener has port 9088 or 9089, or "
                + "kubectl has edited the security of the cluster.",
            "Complete the migration to KRaft, or move the listener, in an earlier commit. Undo a manual edit.",
        ],
        [
            "InUse",
            "The commit deletes a resource that other resources refer to.",
            "Delete those resources first or in the same commit.",
        ],
        [
            "ManifestIgnored",
            "A [skipped file or submodule](../repositories.md#skipped-manifests) describes, or may "
                + "describe, the resource. The resource is neither updated nor deleted.",
            "To manage the resource, make its manifest readable. To delete the resource, remove the skipped "
                + "manifest, or acknowledge the deletion.",
        ],
        [
            "ManifestTooLarge",
            "The manifest does not fit into an event.",
            "Reduce it to the [size limit](../limits.md#manifests).",
        ],
        [
            "MetadataTooNew",
            "The requested Kafka version cannot read, or is not known to read, the metadata version of the "
                + "cluster. A finalized upgrade cannot be rolled back.",
            "Revert the change to `spec.version`.",
        ],
        [
            "ModeChange",
            "The commit switches a cluster between ZooKeeper and KRaft in a way that no migration supports.",
            "Follow the message, or revert the change to `spec.zookeeper`.",
        ],
        [
            "MigrationInProgress",
            "The change is not possible during a migration to KRaft.",
            "Follow the message. See [ZooKeeper clusters](../guides/zookeeper.md#migrate-to-kraft).",
        ],
        [
            "NameChange",
            "The change would rename the user in Kafka, which is not supported.",
            "Set `spec.userName` to the current name, or delete and recreate the KafkaUser, which revokes its "
                + "credential.",
        ],
        [
            "NoListener",
            "The cluster has no internal listener that accepts a KafkaConnect, SchemaRegistry or RestProxy, "
                + "or the clients whose credentials a RestProxy forwards.",
            "Add a matching internal listener, or set `spec.userRef` to a user that a listener accepts.",
        ],
        [
            "NotGranted",
            "The cluster is in another namespace, and its `spec.tenants` does not cover this topic or user.",
            "Stay within the [grant](../guides/tenants.md#what-a-grant-allows), or ask the cluster's owner to extend it.",
        ],
        [
            "NotServed",
            "A Schema violates a [rule](rules.md), or a SchemaRegistry or RestProxy violates a rule in "
                + "combination with the live resources that it refers to.",
            "Fix the violations in the message.",
        ],
        [
            "OwnedByAnotherNamespace",
            "A resource in another namespace manages the same topic or user.",
            "Choose another name, or [move the resource](../guides/tenants.md#move-a-topic-to-a-teams-namespace).",
        ],
        [
            "TopicLost",
            "Kafka no longer has the topic, or has another topic with its name.",
            "[Restore the topic, or accept the loss](../guides/restore.md#lost-topics).",
        ],
        [
            "PartitionsCannotDecrease",
            "The topic has more partitions than the manifest requests.",
            "Raise `spec.partitions`. Deleting and recreating the topic also works, but loses its records.",
        ],
        [
            "Paused",
            "The reconciler runs with `--paused`, or the resource or its source is suspended.",
            "Review the values and the risks in the message, because resuming applies them. Then run "
                + "`gitopskafka resume`, set `spec.suspend: false`, or remove the reconciler's flag `--paused`.",
        ],
        [
            "RulesBroken",
            "A denied change, or a resource that is not managed by Git, violates [rules](rules.md).",
            "Fix the violations in the message.",
        ],
        [
            "RevisionRejected",
            "The newest commit of the source has errors, so nothing is deleted, and no irreversible update is retried.",
            "Fix the error that the source reports. `gitopskafka validate` checks manifests.",
        ],
        [
            "SourceUnread",
            "The manifest may be in a source whose newest commit is unread or has errors. This includes a "
                + "GitSource that Git declares and that has not been read with its current spec. A loss of data also "
                + "waits while its cluster has drifted and the source of that cluster is unread.",
            "Fix or delete [that GitSource](../guides/deletion.md#pruning). For a cluster without a source, "
                + "revert the edit, remove the label `gitopskafka.io/source`, or acknowledge the loss.",
        ],
        [
            "StaticQuorum",
            "The commit changes the controllers or `spec.internalTls`, but `kraft.version` is 0.",
            "Upgrade `kraft.version` with `kafka-features.sh`, or revert the change.",
        ],
        [
            "StillWanted",
            "Another resource declares or may declare the same topic, user, subject or connector, and cannot take "
                + "it over yet.",
            "See [Renamed resources](../guides/operations.md#rename-or-move-a-resource).",
        ],
        [
            "StorageChange",
            "The commit changes a volume in a way that its existing PVCs cannot follow.",
            "Give the volume a new `id`, or revert the change. "
                + "See [Storage](../guides/storage.md#replace-add-or-remove-a-volume).",
        ],
        [
            "TenantDeletionPending",
            "A commit revokes a grant and deletes resources that need it. The deletions come first.",
            "None. If a deletion cannot complete, restore the grant.",
        ],
        [
            "TooManyDeletes",
            "The commit deletes more resources than the limit allows, so none of them is deleted. Users do not count.",
            "Approve the commit, or raise `--maximum-deletes` of the reconciler or "
                + "`spec.maximumDeletes` of the GitSource.",
        ],
        [
            "UpgradeWaits",
            "A cluster in `spec.upgrade.after` is missing, has not completed its upgrade or is not healthy.",
            "Wait, or check the cluster that the message names. "
                + "See [Kafka upgrades](../guides/upgrades.md#upgrade-several-clusters-in-waves).",
        ],
        [
            "VolumesCannotGrow",
            "A PVC has no storage class, or its class does not allow expansion.",
            "Set `allowVolumeExpansion: true` on the class, or revert the change.",
        ],
        [
            "VolumesTooSmall",
            "The replicas of a removed volume do not fit on the other volumes of their broker.",
            "Commit a larger size or another volume. "
                + "See [Storage](../guides/storage.md#replace-add-or-remove-a-volume).",
        ],
        [
            "ReferenceChangePending",
            "A Schema waits until a Schema that it [follows](../guides/schemas.md#references) is registered.",
            "None. If the block lasts, fix the Schema of the subject that the message names.",
        ],
        [
            "UserChangePending",
            "The cluster allows every client everything until each of its users has its ACLs.",
            "None. If the block lasts, fix or remove the user that the message names.",
        ],
        [
            "VoterChange",
            "The commit changes the number of ZooKeeper servers, changes the voters of an ephemeral quorum, removes "
                + "controllers that have taken over, or could start a second quorum beside existing volumes.",
            "Revert the change, or follow the message. See [Scaling](../guides/scaling.md#add-or-remove-controllers).",
        ],
    ];

    private static readonly string[][] Sources =
    [
        [
            "AuthenticationFailed",
            "The Git server denied access, or the credentials are missing or cannot be used.",
            "Check the [credentials](../guides/git-sources.md#add-a-repository).",
        ],
        [
            "BranchNotFound",
            "The branch does not exist, or `HEAD` of the repository does not point to an existing branch.",
            "Correct the branch, or push it.",
        ],
        [
            "CacheUnusable",
            "The reconciler cannot use its local copy of the repository. The copy must belong to the "
                + "reconciler's user, except on a volume that gives every file one owner, such as EFS or Azure Files.",
            "Check the free space and permissions of `Git:CacheDirectory`.",
        ],
        [
            "CertificateInvalid",
            "The TLS connection to the Git server failed, usually because its certificate is not trusted, or "
                + "the configured CA certificates cannot be used.",
            "Add the CA in PEM format to `spec.trustedCertificates` or `Git:CaFile`, or fix the certificate "
                + "of the server.",
        ],
        ["CommitNotFound", "The repository does not have the pinned commit.", "Correct the SHA, or push the commit."],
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
        [
            "NotSimulated",
            "The demo does not fetch a GitSource, and does not run a KafkaRestore.",
            "Pass the URL of the source to `--repository`, or use a real cluster.",
        ],
        ["PathNotFound", "The commit has no folder at the configured path.", "Correct the path."],
        ["Reading", "The reconciler is reading the repository for the first time.", "Wait."],
        [
            "ReconciliationFailed",
            "The reconciler cannot plan or publish the changes of the active commit.",
            "Read the log of the reconciler.",
        ],
        [
            "SpoolFull",
            "The spool of the reconciler or of a worker is full, so changes are not requested, canceled or applied.",
            "Restore the [event topic](../troubleshooting.md#events-stay-in-the-spool).",
        ],
        ["RepositoryEmpty", "The repository has no commits.", "Push a commit."],
        ["RepositoryMoved", "The server redirects to another address.", "Update the URL."],
        [
            "RepositoryNotFound",
            "The repository does not exist, the credentials cannot access it, or the URL does not refer to a "
                + "Git server.",
            "Check the URL and the permissions.",
        ],
        [
            "RepositoryTooLarge",
            "A fetch exceeded a [size limit](../limits.md#repository).",
            "Raise `Git:MaxFetchBytes`, expand the volume of `Git:CacheDirectory`, or move large files out of"
                + " the branch.",
        ],
        [
            "RepositoryUnreadable",
            "The repository or the response of the server cannot be read, or a local repository belongs to "
                + "another user.",
            "Check that `git clone` can read the URL, and run `git fsck`. For a local repository of another "
                + "user, set `safe.directory`.",
        ],
        [
            "ResourceDeleted",
            "In `status.missing`: a declared resource was deleted outside Git, "
                + "and has not been recreated for 10 seconds.",
            "See [Troubleshooting](../troubleshooting.md#a-declared-resource-is-missing).",
        ],
        [
            "ResourceNotCreated",
            "In `status.missing`: a new resource has not been created, and no creation has completed for a minute.",
            "Run `gitopskafka audit list --resource KIND/NAMESPACE/NAME` to see why. If the change is only open, check "
                + "the worker and the event topic.",
        ],
        [
            "ResourcesMissing",
            "The active commit declares resources that do not exist.",
            "Run `gitopskafka status -A`, or read `status.missing` of the source.",
        ],
        ["ResourcesPresent", "Every declared resource exists or is still being created.", "None."],
        [
            "ResourcesUnknown",
            "The reconciler cannot read the branch, has no valid commit, or has failed to plan it.",
            "Check the `Ready` condition and the log of the reconciler.",
        ],
        ["RevisionInForce", "The newest commit is active.", "None."],
        [
            "RevisionRejected",
            "The newest commit has errors. The last valid commit, if there is one, stays active.",
            "Fix the error that the source reports. `gitopskafka validate` checks manifests.",
        ],
        [
            "SecretUnusable",
            "A Secret that the GitSource refers to is missing or incomplete, or the SSH key or the known "
                + "hosts cannot be used.",
            "Fix the Secret or file that the message names. An SSH key must not have a passphrase.",
        ],
        [
            "SignersUnusable",
            "The list of allowed commit signers cannot be read, or contains a malformed key.",
            "Provide SSH keys in the allowed signers format, or ASCII-armored OpenPGP keys.",
        ],
        [
            "Suspended",
            "The GitSource is suspended. The reconciler still fetches commits, but no changes are applied. "
                + "A suspended KafkaBackup, which copies nothing, has the same reason.",
            "Review the waiting changes with `gitopskafka plan --with-kafka`. Then run `gitopskafka resume`, or set "
                + "`spec.suspend: false`.",
        ],
        [
            "TagNotFound",
            "The tag does not exist or is not a tag of a commit, or no tag is in the version range.",
            "Push the tag, or correct the tag or the range.",
        ],
        [
            "Timeout",
            "The Git server sent no data for the duration of `Git:Timeout`.",
            "Check the server, or raise `Git:Timeout`.",
        ],
        [
            "Unreachable",
            "The connection to the Git server failed, or the server returned an unexpected HTTP status, such as 503.",
            "Check the server, URL, DNS, proxy and network policies.",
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
            "Restore the brokers that have its replicas. If a PVC was deleted, "
                + "[reattach its volume](../guides/restore.md#reattach-retained-volumes).",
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
        [
            "VotersFollow",
            "`QuorumHealthy=True`",
            "All voters are caught up with the leader, or all ZooKeeper servers are part of the quorum.",
            "None.",
        ],
        [
            "MajorityLost",
            "`QuorumHealthy=False`",
            "At least half of the voters are not ready, so topics and configuration cannot change.",
            "Restore the pods that the message names.",
        ],
        [
            "VoterRestarting",
            "`QuorumHealthy=Unknown`",
            "A change restarts one of only one or two voters. After 5 minutes, the reason becomes `MajorityLost`.",
            "Wait.",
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
            "If it persists, see [Controller recovery](../guides/node-maintenance.md#controller-recovery).",
        ],
        ["DiskSpaceLeft", "`DiskHealthy=True`", "Disk usage is below the threshold on all brokers.", "None."],
        [
            "DiskNearlyFull",
            "`DiskHealthy=False`",
            "The disk usage of a log directory has reached `HealthChecks:MaxDiskUsage`.",
            "[Expand the volumes](../guides/storage.md#expand-volumes).",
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
        [
            "InternalPrincipalsNotIsolated",
            "`ConfigurationHealthy=False`",
            "The cluster has an OAuth listener, and a token can have the name of an internal super user.",
            "[Isolate the internal principals](../guides/listeners.md#super-users).",
        ],
        [
            "AuthorizationNotEnforced",
            "`ConfigurationHealthy=False`",
            "The spec has `authorization`, but every client may still do everything.",
            "Wait for the change, or approve it. See [Secure a running cluster](../guides/listeners.md#secure-a-running-cluster).",
        ],
        [
            "InternalTopicsNotReplicated",
            "`ConfigurationHealthy=False`",
            "The cluster has several brokers, but a topic such as `__consumer_offsets` has one replica.",
            "Raise its replication factor. See [Scaling](../guides/scaling.md#replicate-the-internal-topics).",
        ],
        [
            "RequestRepeated",
            "`RequestsHealthy=False`",
            "The value of the annotation `rebalance` or `replace` has already run, so it starts nothing.",
            "Add a new suffix, or remove the annotation. See [Repeated requests](../guides/operations.md#repeated-requests).",
        ],
        [
            "RequestNotRecorded",
            "`RequestsHealthy=Unknown`",
            "The annotation `rebalance`, `replace` or `restart-for` has no KafkaOperation yet, so it has not started.",
            "If it persists, check the worker's roles and the quota for that kind.",
        ],
        ["CertificatesValid", "`CertificatesHealthy=True`", "No certificate is overdue for renewal.", "None."],
        [
            "CertificateExpired",
            "`CertificatesHealthy=False`",
            "A certificate has expired.",
            "Replace it. See [TLS certificates](../guides/listeners.md#tls-certificates).",
        ],
        [
            "CertificateExpires",
            "`CertificatesHealthy=False`",
            "A certificate expires soon and has not been renewed.",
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
            "ManifestRejected",
            "`ApplyHealthy=False`",
            "The API server rejects the manifest of a GitSource or an external server. The previous spec stays active.",
            "Correct or revert the manifest, or change the admission policy that the message names.",
        ],
        [
            "NameTaken",
            "`ObjectsHealthy=False`",
            "A foreign object has the name of a Secret or ConfigMap that the worker updates in the background.",
            "See [Troubleshooting](../troubleshooting.md#a-resource-reports-nametaken).",
        ],
        ["ObjectivesMet", "`SlaHealthy=True`", "No error budget burns fast or is used up.", "None."],
        [
            "ErrorBudgetBurning",
            "`SlaHealthy=False`",
            "Too many canary probes fail or are slow.",
            "Check the other health conditions and the last change. "
                + "See [Service levels](../guides/monitoring.md#service-levels).",
        ],
        [
            "ErrorBudgetExhausted",
            "`SlaHealthy=False`",
            "An objective is missed for its window.",
            "Postpone risky changes until the budget has recovered, or "
                + "[change the objective](../guides/monitoring.md#service-levels).",
        ],
        [
            "RecordsLost",
            "`SlaHealthy=False`",
            "Kafka lost acknowledged canary records in the last hour.",
            "Other topics may have lost records too. Check for unclean leader elections and lost volumes.",
        ],
        [
            "NoCanaryData",
            "`SlaHealthy=Unknown`",
            "The canary has no recent results, or its history cannot be read.",
            "If the cluster is ready, check the log of the worker.",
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
            "A broker waits for the load balancer to assign its "
                + "[external address](../guides/listeners.md#listener-types).",
            "If it persists, check the Service in the message.",
        ],
        [
            "CertificateNotLoaded",
            "A node has not loaded its new certificate after several minutes.",
            "Check the log of the pod that the message names, or restart the pod.",
        ],
        ["ChangeApplied", "The live state now matches the change.", "None."],
        ["ChangeBlocked", "A change became [blocked](#blocked-changes).", "See the reason at the end of the message."],
        ["ChangeFailed", "An attempt to apply the change [failed](#failures-and-waits).", "Follow the message."],
        ["ChangeStarted", "A worker started a change. The message names the commit.", "None."],
        [
            "ChangeSuperseded",
            "A newer change of the same resource replaced this change, or its request was withdrawn.",
            "None.",
        ],
        ["ChangeUnblocked", "The change is no longer blocked.", "None."],
        ["ChangeUnchanged", "The live state already matched the change.", "None."],
        [
            "ConfigurationReverted",
            "Kafka rejected a configuration value, so the worker reverted it in the ConfigMap that the message names.",
            "Correct or revert the commit.",
        ],
        ["DeletingBrokers", "The brokers of a deleted cluster are terminating.", "None."],
        ["DeletingControllers", "The controllers of a deleted cluster are terminating.", "None."],
        ["DeletingVolumes", "The worker is deleting the PVCs of roles with `storage.reclaimPolicy: Delete`.", "None."],
        ["DeletingZooKeeper", "The ZooKeeper servers of a deleted cluster are terminating.", "None."],
        [
            "FailedCreate",
            "The API server rejected a pod or a PVC that the worker creates in place of a StatefulSet.",
            "Raise the quota, or correct the pod template.",
        ],
        ["HandOutTrust", "The worker updated only the truststores, because the key of the CA is lost.", "None."],
        ["IssueLeaves", "The worker issued certificates for nodes or for itself.", "None."],
        [
            "LeavingObjects",
            "The cluster is deleted with `--cascade=orphan`, so its generated objects are kept.",
            "None.",
        ],
        [
            "LogLevelsNotSet",
            "A node or Kafka Connect did not accept the log levels. The worker keeps trying.",
            "Check that the worker can reach the pod in the message.",
        ],
        ["MakeAuthority", "The worker generated the first CA, or adopted a user-provided CA.", "None."],
        [
            "NodeHasNoRack",
            "A broker cannot start, because its Kubernetes node has no rack label.",
            "Label the node, or remove `spec.rack`. See [Rack awareness](../guides/clusters.md#rack-awareness).",
        ],
        [
            "NoteLostKey",
            "The Secret with the key of a CA was deleted, so a rotation to a new CA begins.",
            "Restore the Secret from a backup. Otherwise, if the cluster CA was lost, configure clients to "
                + "trust the new CA. See [TLS certificates](../guides/listeners.md#tls-certificates).",
        ],
        [
            "ObjectsWritten",
            "The worker created, updated or deleted Kubernetes objects. One event lists all objects of a " + "step.",
            "None.",
        ],
        [
            "PrepareAuthority",
            "A CA rotation began. The new CA does not issue certificates yet.",
            "See [Rotate a CA](../guides/listeners.md#rotate-a-ca).",
        ],
        [
            "Progressing",
            "Nodes are restarting, volumes are expanding or data is moving, or the change is waiting for "
                + "another resource of the same commit.",
            "None.",
        ],
        ["PromoteAuthority", "The new CA now issues certificates.", "None."],
        [
            "ResizeFailed",
            "Kubernetes did not change the CPU of a node in place, so the worker restarts that node.",
            "If no machine has room for the CPU, revert the commit. "
                + "See [Change the CPU](../guides/clusters.md#change-the-cpu).",
        ],
        ["PublishTrust", "The worker published the trusted CA certificates.", "None."],
        [
            "SettingsTold",
            "The worker updated the dynamic configuration of running brokers, without a restart.",
            "None.",
        ],
        [
            "StatusRejected",
            "The API server rejected a status update, so the status of the resource is outdated.",
            "See [A status is outdated](../troubleshooting.md#a-status-is-outdated).",
        ],
        ["TakeCertificates", "The worker copied the user-provided listener certificates to the nodes.", "None."],
        [
            "TornDown",
            "The nodes of a deleted cluster have terminated, and the KafkaCluster can now be removed. "
                + "Retained PVCs are kept.",
            "None.",
        ],
        [
            "VolumeNotRetained",
            "The worker may not set the reclaim policy of a PersistentVolume, so the volume may not outlive its namespace.",
            "Set the policy to `Retain` yourself, or use a StorageClass with that policy.",
        ],
        [
            "UndeclaredChangesUnknown",
            "A scan for [undeclared changes](../guides/external-clusters.md#undeclared-changes) failed, or its "
                + "baseline was damaged.",
            "Follow the message.",
        ],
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
        new[]
        {
            Progress,
            Failures,
            Blocks,
            Sources,
            ExternalReasonRows.All,
            ServiceReasonRows.All,
            HealthChecks,
            BackupReasonRows.All,
            MirrorReasonRows.All,
            TeamReasonRows.All,
            KubernetesEvents,
        }.SelectMany(rows => rows.Select(row => row[0]));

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
            returned, such as `Forbidden` or `Invalid`. See [Retries](../guides/operations.md#retries).
            """
        );
        page.AddTable(header, Failures.Select(Row));
        page.Add("## Blocked changes");
        page.Add("These reasons appear in the condition `Blocked`, in `change.blocked` and in `gitopskafka plan`.");
        page.AddTable(header, Blocks.Select(Row));
        page.Add("## External clusters");
        page.Add(
            "These reasons describe an [external cluster](../guides/external-clusters.md), an "
                + "[external registry or Connect "
                + "cluster](../guides/external-clusters.md#schema-registries-and-kafka-connect), "
                + "and the resources on them."
        );
        page.AddTable(
            header,
            ExternalReasonRows
                .All.Concat(ServiceReasonRows.All)
                .OrderBy(row => row[0], StringComparer.Ordinal)
                .Select(Row)
        );
        page.Add("## Git sources");
        page.Add("These reasons appear in the conditions of a GitSource.");
        page.AddTable(header, Sources.Select(Row));
        page.Add("## Cluster health");
        page.Add(
            "These reasons appear in the [health conditions](../guides/monitoring.md#cluster-health) of a KafkaCluster."
        );
        page.AddTable(["Reason", "Condition", "Meaning", "Remedy"], HealthChecks.Select(Row));
        page.Add("## Backup and restore");
        page.Add("These reasons describe the state or the failure of a backup, a restore or a drill.");
        page.AddTable(header, BackupReasonRows.All.Select(Row));
        page.Add("## Mirrors");
        page.Add("These reasons appear in the conditions `Ready`, `CaughtUp` and `OffsetsSynced` of a KafkaMirror.");
        page.AddTable(header, MirrorReasonRows.All.Select(Row));
        page.Add("## Policies and groups");
        page.AddTable(header, TeamReasonRows.All.Select(Row));
        page.Add("## Kubernetes events");
        page.Add("`kubectl events` shows these reasons, and also those of the [health conditions](#cluster-health).");
        page.AddTable(header, KubernetesEvents.Select(Row));
        return page.ToString();
    }

    private static string[] Row(string[] entry) => [MarkdownPage.Code(entry[0]), .. entry[1..]];
}
