using System.Net;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Cli.Operations;

/// <summary>
/// Approves the waiting changes of resources. It annotates the resource and not its record, so that everyone who may
/// edit the resource may approve, also a tenant who cannot read the namespace of the cluster.
/// </summary>
/// <param name="skipsDelay">Whether an approved deletion must not wait for its delay.</param>
internal sealed class ResourceApprover(CliServices services, IKubernetesApi api, bool skipsDelay, string format)
{
    /// <summary>
    /// The reconciler normally takes seconds. The approval outlasts a suspension or an outage of a day.
    /// </summary>
    public static readonly TimeSpan Validity = TimeSpan.FromDays(1);

    /// <param name="reviewed">The result that the user has reviewed; null for the one that waits.</param>
    public async Task<int> ApproveAsync(ResourceKey key, string? reviewed, CancellationToken cancellationToken)
    {
        if (await api.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken) is not { } live)
            return services.Console.Fail(ResourceArguments.NotFound(key));
        if (FindObstacle(live) is { } obstacle)
            return services.Console.Fail(obstacle);
        if (FindResult(live) is not { } result)
        {
            var isDelayed = DeletionDelays.HasStarted(live);
            return services.Console.Fail(
                $"{key} waits for no approval" + (isDelayed ? "; to skip its deletion delay, add --now" : "")
            );
        }

        if (reviewed is not null && NeededApproval.Of(live)?.Result != reviewed)
            return services.Console.Fail(
                $"{key} now waits for the approval of {result}; review it with 'gitopskafka status'"
            );
        Print([await AnnotateAsync(live, result, cancellationToken)]);
        return ExitCode.Success;
    }

    /// <param name="namespace">Null for all namespaces.</param>
    public async Task<int> ApproveCommitAsync(string sha, string? @namespace, CancellationToken cancellationToken)
    {
        var approved = new List<ApprovedChange>();
        foreach (var kind in ResourceKinds.All)
        {
            foreach (var live in await ListAsync(kind.Type, @namespace, cancellationToken))
            {
                if (NeededApproval.Of(live)?.Commit?.StartsWith(sha, StringComparison.OrdinalIgnoreCase) != true)
                    continue;
                if (FindObstacle(live) is { } obstacle)
                    services.Console.Warn(obstacle);
                else
                    approved.Add(await AnnotateAsync(live, FindResult(live)!, cancellationToken));
            }
        }

        if (approved.Count == 0)
            return services.Console.Fail(
                $"no change of commit {sha} waits for an approval; see 'gitopskafka status -A'"
            );
        Print(approved);
        return ExitCode.Success;
    }

    private string? FindObstacle(KubeObject live) =>
        DeletionDelays.IsCanceled(live) && !skipsDelay
            ? $"the deletion of {ResourceKinds.ResourceOf(live.Key)} was canceled; to resume it, add --now"
            : null;

    private string? FindResult(KubeObject live)
    {
        var result = NeededApproval.Of(live)?.Result;
        var isDeletion = result == Approval.Deletion || DeletionDelays.HasStarted(live);
        return skipsDelay && isDeletion ? Approval.ImmediateDeletion : result;
    }

    private async Task<IEnumerable<KubeObject>> ListAsync(
        ResourceType type,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await api.ListAsync(type, @namespace, null, cancellationToken)).Items.OrderBy(live => live.Key);
        }
        catch (KubernetesApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            var remedy = @namespace is null ? "; select your namespace with -n" : "";
            services.Console.Warn($"you may not list {type.Plural}, so none of them is approved{remedy}");
            return [];
        }
    }

    /// <summary>The end has seconds, because a value counts only once.</summary>
    private async Task<ApprovedChange> AnnotateAsync(
        KubeObject live,
        string result,
        CancellationToken cancellationToken
    )
    {
        var value = new Approval(result, services.Time.GetUtcNow() + Validity).ToString();
        await api.ApplyAsync(
            live.ToAnnotationPatch(MetadataKeys.Approve, value),
            ApplyOptions.CliPatch,
            cancellationToken
        );
        return new ApprovedChange(
            ResourceKinds.ResourceOf(live.Key),
            value,
            ReportedBlock.Of(live)?.Reason.Explanation
        );
    }

    private void Print(List<ApprovedChange> approved)
    {
        services.Console.WriteResult(format, new { Approved = approved }, () =>
            approved.Select(change => StyledLine.Plain($"{change.Resource}: {change.Approval}"))
        );
        if (!skipsDelay && approved.Exists(change => Approval.Parse(change.Approval)!.Covers(Approval.Deletion)))
            services.Console.Note("a deletion first waits for the deletionDelay of its cluster, unless you add --now");
        services.Console.Note(
            "the running reconciler applies what you have approved; follow it with 'gitopskafka status'"
        );
    }

    /// <param name="Message">The message with which the change has waited.</param>
    private sealed record ApprovedChange(ResourceKey Resource, string Approval, string? Message);
}
