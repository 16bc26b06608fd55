namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// Validates the typed fields of a pod template as the API server validates a pod. Source: ValidateTolerations and
/// validateEnvVarValueFrom of k8s.io/kubernetes/pkg/apis/core/validation.
/// </summary>
internal static class PodFieldCheck
{
    /// <param name="path">The path of the template.</param>
    public static IEnumerable<Finding> Check(FieldPath path, PodTemplate template) =>
        [
            .. SelectorCheck.CheckLabels(template.Labels, path.Field("labels")),
            .. SelectorCheck.CheckLabels(template.NodeSelector, path.Field("nodeSelector")),
            // Unlike in a label key, the prefix may have uppercase letters.
            .. (template.Annotations?.Keys ?? [])
                .Where(key => !SelectorCheck.IsValidKey(key.ToLowerInvariant()))
                .Select(key => Finding.Invalid(path.Field("annotations"), Print.Value(key), SelectorCheck.KeyHint)),
            .. Finding.InEach(path.Field("tolerations"), template.Tolerations, CheckToleration),
            .. Finding.InEach(path.Field("extraEnv"), template.ExtraEnv, CheckVariable),
        ];

    private static IEnumerable<Finding> CheckToleration(FieldPath path, Toleration toleration)
    {
        var matchesAnyValue = toleration.Operator == "Exists";
        if (toleration.Key is { Length: > 0 } key)
        {
            if (!SelectorCheck.IsValidKey(key))
                yield return Finding.Invalid(path.Field("key"), Print.Value(key), SelectorCheck.KeyHint);
        }
        else if (!matchesAnyValue)
        {
            yield return Finding.Required(path.Field("key"), "set it, or set operator: Exists to tolerate all taints");
        }

        if (toleration.Value is { Length: > 0 } value)
        {
            if (matchesAnyValue)
                yield return Finding.Forbidden(path.Field("value"), "operator Exists checks only the key; remove it");
            else if (!SelectorCheck.IsValidValue(value))
                yield return Finding.Invalid(path.Field("value"), Print.Value(value), SelectorCheck.ValueHint);
        }

        if (toleration is { TolerationSeconds: not null, Effect: not "NoExecute" })
            yield return Finding.Forbidden(path.Field("tolerationSeconds"), "requires effect: NoExecute");
    }

    private static IEnumerable<Finding> CheckVariable(FieldPath path, EnvironmentVariable variable)
    {
        if (variable.ValueFrom?.Json is not { ValueKind: JsonValueKind.Object } sources)
            yield break;
        if (variable.Value is { Length: > 0 })
            yield return Finding.Forbidden(path.Field("valueFrom"), "cannot be combined with value; remove either");
        if (sources.EnumerateObject().Count(source => source.Value.ValueKind != JsonValueKind.Null) != 1)
        {
            yield return Finding.InvalidWithoutValue(
                path.Field("valueFrom"),
                "must have exactly one source, such as secretKeyRef"
            );
        }
    }
}
