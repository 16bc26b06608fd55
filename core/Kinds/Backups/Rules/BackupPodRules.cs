using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>KB-09 and KB-10: validates the pods and the rate limit of a backup or a restore.</summary>
internal static class BackupPodRules
{
    private static readonly Quantity MinRate = Quantity.Parse("1Ki");
    private static readonly Quantity MinMemory = Quantity.Parse("256Mi");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "KB-09",
                Severity.Deny,
                "The image has a fixed tag, and the pods have enough memory",
                "A moving tag can change the stored format unnoticed. A pod with too little memory is killed.",
                CheckPods
            )
            .ForBackupsAndRestores(),
        Rule.State<Resource>(
                "KB-10",
                Severity.Deny,
                "The rate limit is at least 1Ki",
                "A number without a suffix counts bytes, and 50m means less than one byte.",
                CheckRate
            )
            .ForBackupsAndRestores(),
    ];

    private static IEnumerable<Finding> CheckPods(Resource resource, RuleInput input)
    {
        var spec = BackupIdentity.Of(resource).Spec;
        foreach (var finding in ImageChecks.CheckTag(spec.Image, version: null))
            yield return finding;

        if (spec.Resources?.Limits?.Memory is { } limit && limit > Quantity.Zero && limit < MinMemory)
        {
            var path = FieldPath.Spec.Field("resources").Field("limits").Field("memory");
            yield return Finding
                .FieldRemark(path, $"the pods may run out of memory; use at least {MinMemory}")
                .AsWarning();
        }
    }

    private static IEnumerable<Finding> CheckRate(Resource resource, RuleInput input)
    {
        if (BackupIdentity.Of(resource).Spec.MaxBytesPerSecond is { } rate && rate < MinRate)
        {
            yield return Finding.Invalid(
                FieldPath.Spec.Field("maxBytesPerSecond"),
                Print.Value(rate.ToString()),
                $"must be at least {MinRate}; use a suffix as in 50Mi, or omit the field for no limit"
            );
        }
    }
}
