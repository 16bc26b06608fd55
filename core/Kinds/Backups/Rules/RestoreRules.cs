using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>KR-01 to KR-06: validates what a KafkaRestore restores, and that it does not change.</summary>
internal static class RestoreRules
{
    private const string Immutable = "is immutable, because a restore runs once; create a KafkaRestore with a new name";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaRestore>(
            "KR-01",
            Severity.Deny,
            "A restore has either a backupRef or a storage",
            "A restore reads one backup, and a KafkaBackup already names its key.",
            CheckSource
        ),
        Rule.Transition<KafkaRestore>(
            "KR-02",
            Severity.Deny,
            "The source and the selection of a restore are immutable",
            "A running restore would abandon half-written topics, and an ended restore would not run again.",
            CheckUnchanged
        ),
        Rule.State<KafkaRestore>(
            "KR-03",
            Severity.Deny,
            "A restore has at most one point",
            "A time, a checkpoint and a commit each select a checkpoint.",
            CheckPoint
        ),
        Rule.State<KafkaRestore>(
            "KR-04",
            Severity.Deny,
            "Each rename gives each topic a valid name of its own",
            "Two topics cannot be restored into one, and Kafka would reject an invalid name.",
            CheckRenames
        ),
        Rule.State<KafkaRestore>(
            "KR-05",
            Severity.Warn,
            "The restore can lock clients out of its topics",
            "That needs a KafkaCluster with authorization. Otherwise a client can write to a topic during the restore, "
                + "which then fails.",
            CheckAuthorization
        ),
        Rule.State<KafkaRestore>(
            "KR-06",
            Severity.Warn,
            "A restore into the backed-up cluster selects or renames its topics",
            "A restore never writes to a topic that has records, so it fails if any selected topic still has them.",
            CheckTargetsAreSelected
        ),
    ];

    private static IEnumerable<Finding> CheckSource(KafkaRestore restore, RuleInput input) =>
        restore.Spec switch
        {
            { BackupRef: null, Storage: null } =>
            [
                Finding.Required(FieldPath.Spec.Field("backupRef"), "name a KafkaBackup, or set spec.storage"),
            ],
            { BackupRef: not null, Storage: not null } =>
            [
                Finding.Forbidden(StorageField.Path, "cannot be set together with spec.backupRef; remove one of them"),
            ],
            { BackupRef: not null, Encryption: not null } =>
            [
                Finding.Forbidden(
                    FieldPath.Spec.Field("encryption"),
                    "the key of the KafkaBackup is used; remove this field"
                ),
            ],
            _ => [],
        };

    /// <summary>
    /// The credentials, the key, the rate limit, the codec, the pods and <c>activeGroups</c> can change, so that a
    /// restore that waits because of them can continue.
    /// </summary>
    private static IEnumerable<Finding> CheckUnchanged(KafkaRestore old, KafkaRestore restore, RuleInput input) =>
        ImmutableFields(old.Spec)
            .Zip(ImmutableFields(restore.Spec))
            .Where(pair => ToJson(pair.First.Value) != ToJson(pair.Second.Value))
            .Select(pair => Finding.Forbidden(FieldPath.Spec.Field(pair.First.Name), Immutable))
            .Concat(CheckJournalUnchanged(old, restore));

    private static IEnumerable<Finding> CheckJournalUnchanged(KafkaRestore old, KafkaRestore restore)
    {
        if (
            old is { Spec.Journal: { } journal, Status.Point: not null }
            && PlaceOf(journal) != PlaceOf(restore.Spec.Journal)
        )
        {
            yield return Finding.Forbidden(
                StorageField.JournalPath,
                "cannot be moved or removed, because it has the progress of the restore; revert the change"
            );
        }
    }

    /// <summary>Identifies a location without its endpoint, because the same bucket can have another address.</summary>
    private static string? PlaceOf(BackupStorage? storage) =>
        StorageField.LocationOf(storage is { S3: { } s3 } ? new() { S3 = s3 with { Endpoint = null } } : storage);

    private static (string Name, object? Value)[] ImmutableFields(KafkaRestoreSpec spec) =>
        [
            ("backupRef", spec.BackupRef),
            ("storage", PlaceOf(spec.Storage)),
            ("point", new object?[] { spec.Point?.Time?.UtcTicks, spec.Point?.Checkpoint, spec.Point?.Commit }),
            ("topics", spec.Topics),
            ("rename", spec.Rename),
            ("groups", spec.Groups),
            ("acls", spec.Acls),
            ("quotas", spec.Quotas),
            ("schemas", spec.Schemas),
        ];

    private static string ToJson(object? value) => JsonSerializer.Serialize(value, ResourceJson.Options);

    private static IEnumerable<Finding> CheckPoint(KafkaRestore restore, RuleInput input)
    {
        var point = restore.Spec.Point;
        object?[] fields = [point?.Time, point?.Checkpoint, point?.Commit];
        if (fields.Count(value => value is not null) > 1)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("point"),
                "set only one of time, checkpoint and commit"
            );
    }

    private static IEnumerable<Finding> CheckRenames(KafkaRestore restore, RuleInput input)
    {
        var sources = new HashSet<string>(StringComparer.Ordinal);
        var targets = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (index, rename) in restore.Spec.Rename.Index().Where(entry => entry.Item is not null))
        {
            var from = FieldPath.Spec.Field("rename").Index(index).Field("from");
            if (CheckPattern(rename.From) is { } invalidSource)
                yield return Finding.Invalid(from, Print.Value(rename.From), invalidSource);
            else if (!sources.Add(rename.From))
                yield return Finding.Duplicate(from, Print.Value(rename.From), "only the first entry would apply");

            var to = FieldPath.Spec.Field("rename").Index(index).Field("to");
            if ((CheckPattern(rename.To) ?? CheckTarget(rename)) is { } invalidTarget)
                yield return Finding.Invalid(to, Print.Value(rename.To), invalidTarget);
            else if (!targets.Add(rename.To))
                yield return Finding.Duplicate(to, Print.Value(rename.To), "two topics could get the same name");
        }
    }

    private static string? CheckPattern(string pattern) =>
        SelectionRules.IsTopicPattern(pattern) && pattern.AsSpan().Count('*') <= 1
            ? null
            : "must consist of letters, digits, '.', '_' and '-', with at most one asterisk";

    private static string? CheckTarget(TopicRename rename)
    {
        if (rename.From.Contains('*', StringComparison.Ordinal) != rename.To.Contains('*', StringComparison.Ordinal))
            return "must have an asterisk if from has one, and none otherwise";

        var isReserved =
            rename.To is "." or ".."
            || SelectionRules.IsInternalTopic(rename.To)
            || rename.To.StartsWith(DrillSettings.TopicPrefix, StringComparison.Ordinal);
        return isReserved ? "is reserved for Kafka or for drills; choose another name" : null;
    }

    private static IEnumerable<Finding> CheckAuthorization(KafkaRestore restore, RuleInput input)
    {
        var name = restore.Spec.ClusterRef.Name;
        if (!ServerPolicy.ForKindOf(restore.TryParentKey()).HasManagedSecurity)
        {
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("clusterRef").Field("name"),
                "a restore does not lock clients out of an external cluster, so a write during the restore is "
                    + "detected but not prevented; stop the clients of the restored topics first"
            );
        }

        if (input.Related.FindParent<KafkaCluster>(restore) is not { Spec.Authorization: null })
            yield break;

        yield return Finding.FieldRemark(
            FieldPath.Spec.Field("clusterRef").Field("name"),
            $"KafkaCluster {name} has no authorization, so a write during the restore is detected but not prevented; "
                + "stop the clients of the restored topics first"
        );
        if (restore.Spec.Acls)
        {
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("acls"),
                $"KafkaCluster {name} cannot store ACLs; set its spec.authorization.type to simple, or remove this field"
            );
        }
    }

    private static IEnumerable<Finding> CheckTargetsAreSelected(KafkaRestore restore, RuleInput input)
    {
        if (restore.Spec is not { BackupRef: { } reference, Topics: { Include: [], Exclude: [] }, Rename: [] })
            yield break;

        var backup = input.Related.FindSibling<KafkaBackup>(restore, reference.Name);
        if (backup is not null && backup.HasSameParentAs(restore))
        {
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("topics"),
                "selects every topic of the backed-up cluster, but only missing or empty topics can be restored; "
                    + "set topics.include or rename"
            );
        }
    }
}
