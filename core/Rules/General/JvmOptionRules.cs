using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-141: the entries of <c>jvm.options</c>.</summary>
internal static class JvmOptionRules
{
    private const string NoEffect = "has no effect on the heap limit, because -Xmx is always set; set jvm.heap instead";

    private static readonly string[] HeapSizes = ["-Xmx", "-Xms", "-XX:MaxHeapSize", "-XX:InitialHeapSize"];

    private static readonly (string[] Prefixes, string Remedy)[] Managed =
    [
        (HeapSizes, "set jvm.heap instead"),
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
                    PodGroup.Of(resource).SelectMany(pods => CheckOptions(pods).Concat(CheckEnvironment(pods)))
            )
            .For(PodGroup.Kinds),
    ];

    /// <summary>
    /// Returns whether an option derives the heap from the memory. Kafka's scripts always pass <c>-Xmx</c>, which the
    /// JVM prefers wherever it stands.
    /// </summary>
    public static bool IsRelativeHeapSize(string option) =>
        StartsWithAny(option, "-XX:MaxRAM", "-XX:MinRAM", "-XX:InitialRAM", "-XX:+AggressiveHeap");

    private static bool StartsWithAny(string option, params string[] prefixes) =>
        prefixes.Any(prefix => option.StartsWith(prefix, StringComparison.Ordinal));

    private static IEnumerable<Finding> CheckOptions(PodGroup pods) =>
        from entry in (pods.Jvm?.Options ?? []).Index()
        let path = pods.Path.Field("jvm").Field("options").Index(entry.Index)
        let finding = Check(path, entry.Item ?? "") ?? CheckEffect(path, entry.Item ?? "")
        where finding is not null
        select finding;

    /// <summary>These findings only warn, because pods with such options run.</summary>
    private static Finding? CheckEffect(FieldPath path, string option)
    {
        if (IsRelativeHeapSize(option))
            return Finding.FieldRemark(path, $"{Print.Value(option)} {NoEffect}").AsWarning();
        return StartsWithAny(option, "-mx", "-ms")
            ? Finding.FieldRemark(path, $"{Print.Value(option)} overrides the heap; set jvm.heap instead").AsWarning()
            : null;
    }

    /// <summary>
    /// The JVM reads its own two variables before the command line, so their absolute sizes also have no effect. The
    /// message omits the value, which can contain a secret.
    /// </summary>
    private static IEnumerable<Finding> CheckEnvironment(PodGroup pods) =>
        from entry in (pods.Template?.ExtraEnv ?? []).Index()
        let isReadFirst = entry.Item?.Name is "JAVA_TOOL_OPTIONS" or "JDK_JAVA_OPTIONS"
        where isReadFirst || entry.Item?.Name is "_JAVA_OPTIONS" or "KAFKA_JVM_PERFORMANCE_OPTS"
        where
            (entry.Item.Value ?? "")
                .Split()
                .Any(option => IsRelativeHeapSize(option) || (isReadFirst && StartsWithAny(option, HeapSizes)))
        select Finding
            .FieldRemark(
                pods.Path.Field("template").Field("extraEnv").Index(entry.Index),
                $"the heap option in {entry.Item.Name} {NoEffect}"
            )
            .AsWarning();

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
            .Where(entry => StartsWithAny(option, entry.Prefixes))
            .Select(entry => Finding.Invalid(path, Print.Value(option), entry.Remedy))
            .FirstOrDefault();
    }
}
