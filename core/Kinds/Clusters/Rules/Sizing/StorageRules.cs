using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

/// <summary>
/// KC-030, KC-034, KC-057, KC-068 and KC-135: the type of storage, and whether its capacity is sufficient.
/// </summary>
internal static class StorageRules
{
    /// <summary>The setting that enables tiered storage, which lets topics keep segments outside the brokers.</summary>
    public const string TieredStorageSetting = "remote.log.storage.system.enable";

    private const string LosesMetadata =
        "ephemeral storage loses the metadata log; add volumes, or allow it in spec.exceptions";
    private const string MustBeRetain = "must be Retain, because the brokers retain their volumes";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<KafkaCluster>(
                "KC-030",
                Severity.Deny,
                "Storage does not switch between ephemeral and persistent",
                "Nodes would start with empty storage, because their data is not copied.",
                CheckStorageTypeUnchanged
            )
            .InPolicy([.. NodeGroup.RolePaths.Select(role => StorageTypeConstraint(role.Path))]),
        Rule.State<KafkaCluster>(
                "KC-034",
                Severity.Deny,
                "A single voter, and every voter in production, has persistent storage",
                "With ephemeral storage, a restart loses the voter's metadata. "
                    + "If no other voter has a copy, every topic is lost.",
                CheckMetadataIsPersistent
            )
            .InPolicy(
                NodeGroup.VoterConstraints(
                    "storage",
                    rolePath =>
                        $"{NodeGroup.HasVolumes(rolePath)} || {rolePath}.replicas != 1 && (!has(self.spec.profile) || "
                        + "self.spec.profile != 'production')",
                    FieldErrorType.Forbidden,
                    LosesMetadata
                )
            ),
        Rule.State<KafkaCluster>(
                "KC-135",
                Severity.Deny,
                "Metadata volumes are retained if broker volumes are",
                "Kafka cannot use the retained records without the metadata. "
                    + "It treats them as stray partitions and starts empty.",
                CheckMetadataIsRetained
            )
            // The constraint for brokers that are also voters is skipped, because they use the same storage for both.
            .InPolicy([
                .. NodeGroup
                    .VoterConstraints(
                        "storage.reclaimPolicy",
                        RetentionExpression,
                        FieldErrorType.Invalid,
                        MustBeRetain
                    )
                    .SkipLast(1),
            ]),
        Rule.State<KafkaCluster>(
            "KC-057",
            Severity.Warn,
            "Segment and retention sizes fit the volume",
            "Kafka deletes only whole segments, so the volume could fill up, which stops the broker.",
            CheckSizesFitVolume
        ),
        Rule.State<KafkaCluster>(
            "KC-068",
            Severity.Deny,
            "Tiered storage has a remote storage manager class",
            "Kafka includes no remote storage plugin, so brokers would not start.",
            CheckRemoteStoragePlugin
        ),
    ];

    private static CelConstraint StorageTypeConstraint(string rolePath) =>
        new(
            $"{rolePath}.storage",
            $"!has(self.{rolePath}) || !has(oldSelf.{rolePath}) || "
                + $"{NodeGroup.HasVolumes($"self.{rolePath}")} == {NodeGroup.HasVolumes($"oldSelf.{rolePath}")}",
            FieldErrorType.Forbidden,
            "cannot change from \"%s\""
        )
        {
            Value = $"{NodeGroup.HasVolumes($"oldSelf.{rolePath}")} ? 'persistent' : 'ephemeral'",
        };

    private static string RetentionExpression(string rolePath) =>
        $"!{NodeGroup.HasVolumes(rolePath)} || {rolePath}.storage.reclaimPolicy == 'Retain' || "
        + $"!{NodeGroup.HasVolumes("self.spec.brokers")} || self.spec.brokers.storage.reclaimPolicy == 'Delete'";

    private static IEnumerable<Finding> CheckStorageTypeUnchanged(
        KafkaCluster old,
        KafkaCluster cluster,
        RuleInput input
    ) =>
        from pair in NodeGroup.PairByRole(old, cluster)
        where pair.Old.Role.Storage is null != pair.New.Role.Storage is null
        select Finding.Forbidden(
            pair.New.StoragePath,
            $"cannot change from \"{(pair.Old.Role.Storage is null ? "ephemeral" : "persistent")}\""
        );

    private static IEnumerable<Finding> CheckMetadataIsPersistent(KafkaCluster cluster, RuleInput input)
    {
        var voters = NodeGroup.Voters(cluster);
        if (
            voters.Role.Storage is null
            && (voters.Role.Replicas == 1 || cluster.Spec.Profile == ClusterProfile.Production)
        )
            yield return Finding.Forbidden(voters.StoragePath, LosesMetadata);
    }

    private static IEnumerable<Finding> CheckMetadataIsRetained(KafkaCluster cluster, RuleInput input)
    {
        var voters = NodeGroup.Voters(cluster);
        if (
            NodeGroup.BrokerPools(cluster).Any(pool => pool.Role.Storage is { ReclaimPolicy: ReclaimPolicy.Retain })
            && voters.Role.Storage is { ReclaimPolicy: ReclaimPolicy.Delete }
        )
            yield return Finding.Invalid(
                voters.StoragePath.Field("reclaimPolicy"),
                Print.Value("Delete"),
                MustBeRetain
            );
    }

    private static IEnumerable<Finding> CheckSizesFitVolume(KafkaCluster cluster, RuleInput input)
    {
        if (
            NodeGroup
                .BrokerPools(cluster)
                .SelectMany(pool => pool.Volumes)
                .Select(entry => entry.Volume.Size)
                .Where(size => size > Quantity.Zero)
                .Min()
            is not { } volume
        )
            yield break;
        if (cluster.EffectiveNumber("log.segment.bytes") is > 0 and { } segment && volume.Value / segment < 3)
            yield return Finding.Remark(
                Settings.Path("log.segment.bytes"),
                $"log.segment.bytes {Print.Bytes(segment)} on a {volume} volume leaves room for "
                    + $"{DescribeSegments((int)(volume.Value / segment))}"
            );
        if (cluster.Settings().Number("log.retention.bytes") is { } retention && retention > volume.Value)
            yield return Finding.Remark(
                Settings.Path("log.retention.bytes"),
                $"log.retention.bytes {Print.Bytes(retention)} per partition exceeds the {volume} volume"
            );
    }

    /// <summary>Source: https://kafka.apache.org/documentation/#tiered_storage.</summary>
    private static IEnumerable<Finding> CheckRemoteStoragePlugin(KafkaCluster cluster, RuleInput input)
    {
        const string Class = "remote.log.storage.manager.class.name";
        if (cluster.Settings().IsTrue(TieredStorageSetting) && !cluster.Settings().IsSet(Class))
            yield return Finding.Required(
                Settings.Path(Class),
                "the plugin class that stores segments in remote storage"
            );
    }

    private static string DescribeSegments(int count) =>
        count switch
        {
            0 => "no segment",
            1 => "one segment",
            _ => "two segments",
        };
}
