using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>GEN-141: the entries of <c>jvm.options</c>.</summary>
internal static class JvmOptionRules
{
    private static readonly (string[] Prefixes, string Remedy)[] Managed =
    [
        (["-Xmx", "-Xms", "-XX:MaxHeapSize", "-XX:InitialHeapSize"], "set jvm.heap instead"),
        (["-Dlog4j.configuration", "-Dlog4j2.configurationFile"], "set logging instead"),
        (["-Djava.security.properties", "-cp", "-classpath", "--class-path", "-jar"], "is managed by the operator"),
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-141",
                Severity.Deny,
                "Each JVM option is one word, contains no secret, and is not managed by GitOpsKafka",
                "Kafka's scripts split options at spaces, and anyone who can read the pod sees them.",
                (resource, _) =>
                    from pods in PodGroup.Of(resource)
                    from entry in (pods.Jvm?.Options ?? []).Index()
                    let finding = Check(pods.Path.Field("jvm").Field("options").Index(entry.Index), entry.Item ?? "")
                    where finding is not null
                    select finding
            )
            .For(PodGroup.Kinds),
    ];

    private static Finding? Check(FieldPath path, string option)
    {
        if (LiteralSecrets.IsInJvmOption(option))
        {
            return Finding
                .InvalidWithoutValue(path, "contains a secret; mount a Secret, and name its file in -XX:VMOptionsFile")
                .WithHiddenValue(option);
        }

        if (
            !option.StartsWith('-')
            || option.Any(character => char.IsWhiteSpace(character) || char.IsControl(character))
        )
            return Finding.Invalid(
                path,
                Print.Value(option),
                "must be one option that starts with - and has no spaces"
            );
        return Managed
            .Where(entry => entry.Prefixes.Any(prefix => option.StartsWith(prefix, StringComparison.Ordinal)))
            .Select(entry => Finding.Invalid(path, Print.Value(option), entry.Remedy))
            .FirstOrDefault();
    }
}
