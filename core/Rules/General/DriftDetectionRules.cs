using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-132: the paths in <c>spec.driftDetection.ignore</c>.</summary>
internal static class DriftDetectionRules
{
    private const string Example = "spec.template.spec.containers[name=kafka].resources";

    private static readonly FieldPattern ImagePattern = FieldPattern.Parse(
        "spec.template.spec.containers[name=kafka].image"
    );

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-132",
                Severity.Deny,
                "Ignore rules name fields that can be ignored",
                "A malformed path matches nothing, and scaling and rolling restarts depend on some fields.",
                (resource, _) => Check(resource)
            )
            .For(PodGroup.Kinds),
    ];

    private static IEnumerable<Finding> Check(Resource resource)
    {
        var detection = ((IWorkloadKind)ResourceKinds.Of(resource)).DriftDetectionOf(resource);
        foreach (var (ruleIndex, rule) in (detection?.Ignore ?? []).Index())
        {
            var paths = FieldPath.Spec.Field("driftDetection").Field("ignore").Index(ruleIndex).Field("paths");
            foreach (var (index, text) in (rule?.Paths ?? []).Index())
            {
                if (Check(paths.Index(index), text ?? "") is { } finding)
                    yield return finding;
            }
        }
    }

    private static Finding? Check(FieldPath path, string text)
    {
        if (FieldPattern.TryParse(text) is not { } pattern)
            return Finding.Invalid(path, Print.Value(text), $"must be a field path such as {Example}");
        if (!IgnoredFields.CanIgnore(pattern))
        {
            return Finding.Invalid(
                path,
                Print.Value(text),
                "cannot be ignored; name a label, an annotation or a field below spec that GitOpsKafka does not need "
                    + "for scaling and restarts"
            );
        }

        if (pattern.Steps.Skip(1).Any(step => step.All(char.IsAsciiDigit)))
            return Finding.Invalid(path, Print.Value(text), $"must select list entries by key, as in {Example}");
        if (pattern.Covers(ImagePattern))
        {
            return Finding
                .FieldRemark(
                    path,
                    "covers the container image, so changes of spec.version and spec.image do not reach the pods; "
                        + "an image that an admission policy rewrites needs no ignore rule"
                )
                .AsWarning();
        }

        return null;
    }
}
