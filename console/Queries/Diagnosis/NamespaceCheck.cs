using System.Net;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>
/// Finds the namespaces in which nothing can be created. The reconciler has no permission for namespaces, so the
/// reader checks them. Thread-safe.
/// </summary>
public sealed class NamespaceCheck(IKubernetesApi api)
{
    private enum Problem
    {
        Absent,
        Terminating,
    }

    /// <summary>Returns true only if the API server confirms that the namespace does not exist.</summary>
    public async Task<bool> IsMissingAsync(string name, CancellationToken cancellationToken) =>
        await FindProblemAsync(name, cancellationToken) == Problem.Absent;

    /// <summary>Returns why no resource can be created in each of those namespaces that is unusable.</summary>
    public async Task<SortedDictionary<string, string>> FindProblemsAsync(
        IEnumerable<string> names,
        CancellationToken cancellationToken
    )
    {
        var problems = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in names.Distinct(StringComparer.Ordinal))
        {
            if (await FindProblemAsync(name, cancellationToken) is { } problem)
                problems[name] =
                    $"namespace {name} {(problem == Problem.Absent ? "does not exist" : "is being deleted")}";
        }

        return problems;
    }

    /// <summary>Adds the problem of its namespace to each finding about a missing resource.</summary>
    internal async Task<List<StatusFinding>> ExplainAsync(
        IEnumerable<StatusFinding> missing,
        CancellationToken cancellationToken
    )
    {
        var findings = missing.ToList();
        var problems = await FindProblemsAsync(
            findings.Select(finding => finding.Resource.Namespace),
            cancellationToken
        );
        return findings.ConvertAll(finding =>
            problems.TryGetValue(finding.Resource.Namespace, out var problem)
                ? finding with
                {
                    Message = $"{finding.Message}; {problem}",
                    Remedy =
                        "If the namespace held data, follow 'gitopskafka docs guides/restore.md#disaster-recovery' "
                        + "before you create it. "
                        + "Otherwise create it, and run 'gitopskafka reconcile'.",
                }
                : finding
        );
    }

    /// <returns>Null if the namespace is usable, or if that is unknown.</returns>
    private async Task<Problem?> FindProblemAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await api.GetAsync(new ObjectKey(ResourceType.Namespaces, "", name), cancellationToken) switch
            {
                null => Problem.Absent,
                { IsTerminating: true } => Problem.Terminating,
                _ => null,
            };
        }
        catch (KubernetesApiException failure)
            when (failure.Status is HttpStatusCode.Forbidden or HttpStatusCode.NotFound)
        {
            // A team may often read its resources but not its namespace.
            return null;
        }
    }
}
