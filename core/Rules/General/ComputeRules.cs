namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-05: the CPU and memory requests and limits of pods.</summary>
internal static class ComputeRules
{
    private static readonly Quantity MinMemory = Quantity.Parse("1Mi");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-05",
                Severity.Deny,
                "Requests do not exceed limits, and memory limits are at least 1Mi",
                "Kubernetes rejects a pod whose requests exceed its limits. "
                    + "A container cannot start with a memory limit such as 512m, which means half a byte.",
                CheckResources
            )
            .For(PodGroup.Kinds),
    ];

    private static IEnumerable<Finding> CheckResources(Resource resource, RuleInput input)
    {
        foreach (var (path, resources, _) in PodGroup.Of(resource))
        {
            if (CheckRequestWithinLimit(path, "cpu", resources?.Requests?.Cpu, resources?.Limits?.Cpu) is { } cpu)
                yield return cpu;
            if (
                CheckRequestWithinLimit(path, "memory", resources?.Requests?.Memory, resources?.Limits?.Memory) is
                { } memory
            )
                yield return memory;
            // A limit of 0 means no limit. Tiny requests are not checked, because pods do run with them and may already
            // exist.
            if (resources?.Limits?.Memory is { } limit && limit > Quantity.Zero && limit < MinMemory)
                yield return Finding.Invalid(
                    path.Field("resources").Field("limits").Field("memory"),
                    Print.Value($"{limit}"),
                    $"must be at least {MinMemory}; {SizeChecks.SuffixHint}"
                );
        }
    }

    private static Finding? CheckRequestWithinLimit(FieldPath path, string name, Quantity? request, Quantity? limit) =>
        request is not null && limit is not null && request > limit
            ? Finding.Invalid(
                path.Field("resources").Field("requests").Field(name),
                Print.Value(request.ToString()),
                $"must not exceed limits.{name} {limit}"
            )
            : null;
}
