using System.Text.RegularExpressions;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Finds the unquoted values that lose what their author wrote, because kubectl rewrites them: <c>off</c> to
/// <c>false</c>, <c>1.10</c> to <c>1.1</c> and <c>0123</c> to <c>83</c>. That is harmless only in a field that is known
/// to need a boolean or an integer. Pure.
/// </summary>
internal static partial class RewrittenScalars
{
    /// <param name="scalar">A value that has a <see cref="ManifestNode.Scalar.RawText"/>.</param>
    public static bool NeedsQuotes(SchemaNode schema, ManifestNode.Scalar scalar, FieldPath path) =>
        schema switch
        {
            SchemaNode.Text => true,
            SchemaNode.Setting => !HasOneMeaning(scalar) && !SettingNeeds(scalar, NameOf(path.Steps[^1])),
            SchemaNode.FreeForm => !HasOneMeaning(scalar) && !KubernetesFieldNeeds(scalar.Kind, path),
            _ => false,
        };

    private static bool HasOneMeaning(ManifestNode.Scalar scalar) =>
        scalar.Kind switch
        {
            ScalarKind.Boolean => scalar.Text.Equals(scalar.RawText, StringComparison.OrdinalIgnoreCase),
            ScalarKind.Integer => PlainInteger().IsMatch(scalar.RawText!),
            _ => scalar.Text == $"0{scalar.RawText}",
        };

    private static bool SettingNeeds(ManifestNode.Scalar scalar, string name) =>
        (scalar.Kind, TypeOfSetting(name)) switch
        {
            (ScalarKind.Boolean, SettingType.Boolean) => true,
            (ScalarKind.Integer, SettingType.Int or SettingType.Short or SettingType.Long) => true,
            // Helm prints each integer from 1000000 on with an exponent, which no connector can parse as an integer.
            (ScalarKind.Integer, not SettingType.Double) => HelmInteger().IsMatch(scalar.RawText!),
            _ => false,
        };

    /// <summary>Returns the type of a topic or broker setting, or null if no Kafka release has the setting.</summary>
    private static SettingType? TypeOfSetting(string name) =>
        KafkaVersions
            .All.Select(version =>
                SettingTable.Find(SettingScope.Topic, version, name)
                ?? SettingTable.Find(SettingScope.Broker, version, name)
            )
            .FirstOrDefault(definition => definition is not null)
            ?.Type;

    /// <summary>
    /// Returns whether a field of a container, volume or affinity has this type. The CRDs have no schema for them.
    /// Source: https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/.
    /// </summary>
    private static bool KubernetesFieldNeeds(ScalarKind kind, FieldPath path)
    {
        var names = path.Steps.Where(step => step is not FieldStep.Index).Select(NameOf).ToList();
        if (names[^2] is "labels" or "matchLabels" or "annotations" or "volumeAttributes" or "options")
            return false;
        return kind == ScalarKind.Boolean
            ? BooleanField().IsMatch(names[^1])
            : kind == ScalarKind.Integer && IntegerField().IsMatch(names[^1]);
    }

    private static string NameOf(FieldStep step) =>
        (step as FieldStep.Key)?.Name ?? (step as FieldStep.Field)?.Name ?? "";

    [GeneratedRegex(@"^([-+]?[1-9][0-9_]*|0x[0-9a-fA-F]+|0o[0-7]+|0b[01]+)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex PlainInteger();

    [GeneratedRegex(@"^-?[1-9](\.[0-9]+)?e\+[0-9]{2}\z", RegexOptions.ExplicitCapture)]
    private static partial Regex HelmInteger();

    [GeneratedRegex(
        "^(readOnly|readOnlyRootFilesystem|optional|privileged|runAsNonRoot|allowPrivilegeEscalation|hostProcess"
            + @"|stdin|stdinOnce|tty)\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex BooleanField();

    [GeneratedRegex(
        @"^(runAsUser|runAsGroup|port|containerPort|hostPort|mode|defaultMode|weight|\w+Seconds|\w+Threshold)\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex IntegerField();
}
