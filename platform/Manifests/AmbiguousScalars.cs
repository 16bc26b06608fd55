using System.Text.RegularExpressions;
using GitOpsKafka.Platform.CrdSchemas;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Manifests;

/// <summary>
/// Chooses the value of a scalar that kubectl (YAML 1.1) and earlier releases (YAML 1.2) read differently. A field that
/// needs a boolean or an integer gets kubectl's value. Any other field keeps the earlier value, so that its manifest
/// hash does not change, with a warning if the difference matters. Warnings never quote the value.
/// </summary>
internal static partial class AmbiguousScalars
{
    private const string OctalWarning =
        "the number starts with 0, so it is read as octal; remove the 0, or quote the value";

    /// <param name="scalar">The value as kubectl reads it.</param>
    public static (ManifestNode.Scalar Value, string? Warning) Choose(
        SchemaNode schema,
        ManifestNode.Scalar scalar,
        FieldPath path
    )
    {
        var coreValue = CoreSchemaScalars.ReadIfDifferent(scalar);
        var type = scalar.Kind == ScalarKind.Boolean ? "a boolean" : "a number";
        switch (schema)
        {
            case SchemaNode.Text or SchemaNode.Quantity when coreValue is { Kind: ScalarKind.Text }:
                return (coreValue, $"kubectl reads this value as {type} and rejects the manifest; quote it");
            case SchemaNode.Text:
                // The schema check rejects the number, and its message shows the form that is in the file.
                return (coreValue ?? scalar, null);
            case SchemaNode.Setting:
                return ChooseSetting(scalar, coreValue, path);
            case SchemaNode.FreeForm when coreValue is not null && !KubernetesFieldNeeds(scalar.Kind, path):
                var isText = coreValue.Kind == ScalarKind.Text;
                return (coreValue, isText ? $"kubectl reads this value as {type}; quote it" : null);
            case SchemaNode.FreeForm:
                return (scalar, null);
            default:
                return (scalar, IsOctal(scalar) ? OctalWarning : null);
        }
    }

    private static (ManifestNode.Scalar Value, string? Warning) ChooseSetting(
        ManifestNode.Scalar scalar,
        ManifestNode.Scalar? coreValue,
        FieldPath path
    )
    {
        var type = TypeOfSetting(NameOf(path.Steps[^1]));
        var isInteger = type is SettingType.Int or SettingType.Short or SettingType.Long;
        if (coreValue is null)
        {
            if (IsOctal(scalar))
                return (scalar, OctalWarning);
            var losesZeros = !isInteger && type != SettingType.Double && LeadingZero().IsMatch(scalar.RawText!);
            return (scalar, losesZeros ? "this value is read as a number and loses its leading 0; quote it" : null);
        }

        if (scalar.Kind == ScalarKind.Boolean)
        {
            return type == SettingType.Boolean
                ? (scalar, null)
                : (coreValue, $"kubectl reads this value as {scalar.Text}; quote it, or write {scalar.Text}");
        }

        if (type == SettingType.Double)
            return (coreValue.Kind == ScalarKind.Text ? scalar : coreValue, null);

        // Helm prints each integer from 1000000 on in this form. No connector can parse it as an integer.
        if (scalar.Kind == ScalarKind.Integer && (isInteger || HelmNumber().IsMatch(scalar.RawText!)))
            return (scalar, null);
        return (coreValue, isInteger ? null : "kubectl reads this value as a number and changes its digits; quote it");
    }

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

    /// <summary>
    /// Returns whether reading the number as octal changes its value. Below 8, octal and decimal have the same digits.
    /// </summary>
    private static bool IsOctal(ManifestNode.Scalar scalar) => OctalNumber().IsMatch(scalar.RawText!);

    private static string NameOf(FieldStep step) =>
        (step as FieldStep.Key)?.Name ?? (step as FieldStep.Field)?.Name ?? "";

    [GeneratedRegex(@"^[-+]?0+[1-7][0-7]+\z")]
    private static partial Regex OctalNumber();

    [GeneratedRegex(@"^0[0-9]")]
    private static partial Regex LeadingZero();

    [GeneratedRegex(@"^-?[1-9](\.[0-9]+)?e\+[0-9]{2}\z", RegexOptions.ExplicitCapture)]
    private static partial Regex HelmNumber();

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
