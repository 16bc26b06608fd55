namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>Applies <c>spec.driftDetection.ignore</c> to a generated object. Pure.</summary>
internal static class IgnoredFields
{
    /// <summary>
    /// Returns the rendered object with the live values of all ignored fields. Those fields then cause no difference,
    /// and an apply for another reason does not overwrite them.
    /// </summary>
    public static KubeObject KeepLive(KubeObject rendered, KubeObject live, DriftDetection? detection)
    {
        if (detection is null)
            return rendered;
        // A live resource can predate the validation rule, so paths that the rule denies are skipped here too.
        var patterns = detection
            .Ignore.Where(rule => AppliesTo(rule.Target, rendered.Key))
            .SelectMany(rule => rule.Paths)
            .Select(FieldPattern.TryParse)
            .OfType<FieldPattern>()
            .Where(CanIgnore)
            .ToList();
        if (patterns.Count == 0)
            return rendered;

        var type = rendered.Key.Type;
        var result = rendered.ToNode();
        var liveJson = live.ToNode();
        foreach (var pattern in patterns)
            pattern.Copy(type, liveJson, result);
        var renderedJson = rendered.ToNode();
        foreach (var field in ProtectedFields.All)
            field.Copy(type, renderedJson, result);
        return KubeObject.Of(type, result);
    }

    /// <summary>
    /// Returns whether an ignore rule may name the path. ConfigMap data and claim templates are excluded, because a
    /// configuration change or a volume expansion would be reported as applied without taking effect.
    /// </summary>
    public static bool CanIgnore(FieldPattern pattern) =>
        !ProtectedFields.Contain(pattern)
        && pattern.Steps switch
        {
            ["metadata", "labels" or "annotations", ..] => true,
            ["spec", var field, ..] => field != "volumeClaimTemplates" && !field.EndsWith('*'),
            ["automountServiceAccountToken"] => true,
            _ => false,
        };

    private static bool AppliesTo(DriftIgnoreTarget? target, ObjectKey key) =>
        (target?.Kind is null || target.Kind == key.Type.Kind) && (target?.Name is null || target.Name == key.Name);
}
