using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Plans;

/// <summary>Decides whether a plan covers the whole source, and therefore includes deletions.</summary>
internal static class InputCoverage
{
    /// <summary>For partial input, the plan leaves out every resource that the input does not mention.</summary>
    public static PlanPolicy CreatePolicy(CliServices services, PlanRequest request, ISystemResources? systemResources)
    {
        var isWhole = !IsPartial(services, request);
        return PlanPolicy.Default with
        {
            Prune = request.Prune ?? isWhole,
            ReconcileUnmanaged = isWhole,
            SystemResources = isWhole ? systemResources : null,
        };
    }

    /// <summary>
    /// Returns whether the input may be only a part of the source. A source is one folder, so any other input may be
    /// partial.
    /// </summary>
    public static bool IsPartial(CliServices services, PlanRequest request)
    {
        if (request.Prune == true)
            return false;
        return request.Paths is not [not ManifestFiles.StandardInput and var path]
            || (request.Revision is null && !Directory.Exists(services.FullPath(path)));
    }
}
