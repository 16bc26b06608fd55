using System.Buffers;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Mirrors.Rules;

/// <summary>MR-01, MR-02 and MR-04: validates the spec fields of a KafkaMirror.</summary>
internal static class MirrorFieldRules
{
    private const string Immutable = "is immutable; create a KafkaMirror with a new name";

    /// <summary>Characters of regular expressions. A topic name cannot contain them.</summary>
    private static readonly SearchValues<char> RegexCharacters = SearchValues.Create(@"\|([^$+?,");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaMirror>(
            "MR-01",
            Severity.Deny,
            "spec.topics selects topics with name patterns",
            "Copying all topics must be explicit. A regular expression would match no topic.",
            (mirror, _) => CheckTopics(mirror)
        ),
        Rule.Transition<KafkaMirror>(
            "MR-02",
            Severity.Deny,
            "connectRef, sourceRef, sourceAlias and naming are immutable",
            "The stored positions belong to these fields. With other values, records would be skipped or copied again.",
            (old, mirror, _) => CheckIdentityUnchanged(old, mirror)
        ),
        Rule.State<KafkaMirror>(
            "MR-04",
            Severity.Deny,
            "spec.config sets only the supported keys",
            "Other keys could expose credentials, write to the source or make the lag wrong. The supported keys "
                + $"are {string.Join(", ", MirrorSettings.TunableKeys.Select(key => $"`{key}`"))}.",
            (mirror, _) => CheckConfig(mirror)
        ),
    ];

    private static IEnumerable<Finding> CheckTopics(KafkaMirror mirror)
    {
        var path = FieldPath.Spec.Field("topics");
        var topics = mirror.Spec.Topics;
        if (topics.Include.Count == 0)
            yield return Finding.Required(path.Field("include"), "list the topics to copy, or \"*\" for all topics");
        foreach (var (field, patterns) in new[] { ("include", topics.Include), ("exclude", topics.Exclude) })
        {
            foreach (var (index, pattern) in patterns.Index())
            {
                if (string.IsNullOrEmpty(pattern) || pattern.ContainsAny(RegexCharacters) || pattern == ".*")
                {
                    yield return Finding.Invalid(
                        path.Field(field).Index(index),
                        Print.Value(pattern ?? ""),
                        "must be a topic name in which * matches any text, not a regular expression or a list"
                    );
                }
            }
        }
    }

    private static IEnumerable<Finding> CheckIdentityUnchanged(KafkaMirror old, KafkaMirror mirror)
    {
        if (old.Spec.ConnectRef != mirror.Spec.ConnectRef)
            yield return Finding.Forbidden(FieldPath.Spec.Field("connectRef"), Immutable);
        if (SourceOf(old) != SourceOf(mirror))
            yield return Finding.Forbidden(FieldPath.Spec.Field("sourceRef"), Immutable);
        else if (old.SourceAlias != mirror.SourceAlias)
            yield return Finding.Forbidden(FieldPath.Spec.Field("sourceAlias"), Immutable);
        if (old.Spec.Naming != mirror.Spec.Naming)
            yield return Finding.Forbidden(FieldPath.Spec.Field("naming"), Immutable);
    }

    private static (string Kind, string Name) SourceOf(KafkaMirror mirror) =>
        (mirror.Spec.SourceRef.Kind ?? KafkaCluster.KindName, mirror.Spec.SourceRef.Name);

    private static IEnumerable<Finding> CheckConfig(KafkaMirror mirror)
    {
        foreach (var (key, value) in mirror.Spec.Config)
        {
            if (!MirrorSettings.IsTunable(key))
            {
                yield return Finding.Forbidden(
                    Settings.Path(key),
                    "a KafkaMirror does not support this key; remove it, or run MirrorMaker with KafkaConnectors"
                );
            }
            else if (value is not null && MirrorSettings.HasReference(value.Text))
            {
                yield return Finding.Forbidden(Settings.Path(key), "must be a plain value, not a reference");
            }
        }
    }
}
