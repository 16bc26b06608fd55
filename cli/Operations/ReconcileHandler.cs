using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Operations;

/// <summary>
/// Runs <c>reconcile</c>: sets <see cref="MetadataKeys.ReconcileRequestedAt"/>, and polls the source until its status
/// reports the result.
/// </summary>
internal sealed class ReconcileHandler(CliServices services, IKubernetesApi api, string format)
{
    private const int MaxListedNames = 5;

    private readonly ResourceLocator _locator = new(api);
    private ReconcileResult? _lastResult;
    private string? _checkedVersion;

    /// <summary>Names the missing resources of the last result; null if there are none.</summary>
    private string? _missing;

    /// <summary>Whether a missing resource cannot be created because of its namespace.</summary>
    private bool _isNamespaceUnusable;

    public TimeSpan PollInterval { get; init; } = TimeSpan.FromMilliseconds(250);

    private CliConsole Console => services.Console;

    /// <param name="waitsForChanges">Whether to wait for the final result.</param>
    /// <exception cref="CommandException">The timeout expired, or the source was deleted.</exception>
    public async Task<int> RunAsync(
        LiveResource source,
        bool waitsForChanges,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        await RequestAsync(source, cancellationToken);
        Console.Note($"waiting for the reconciler to fetch {source.Key}");
        using var deadline = new CancellationTokenSource(timeout, services.Time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return Report(await WaitAsync(source, waitsForChanges, stop.Token));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            var awaited = _lastResult is { } last
                ? $"{DescribeWait(last)}; run 'gitopskafka status -A' to see why"
                : $"the reconciler to fetch {source.Key}; the request stays pending; check that the reconciler runs";
            var missing = _missing is null ? "" : $"; {_missing}";
            throw new CommandException($"timed out after {Durations.Format(timeout)} waiting for {awaited}{missing}");
        }
    }

    private static string DescribeWait(ReconcileResult result)
    {
        var count = result.PendingChanges + result.BlockedChanges;
        if (count == 0)
            return "the reconciler to compare the servers with the commit";
        var names = string.Join(", ", result.DescribeUnapplied().Take(MaxListedNames));
        return $"{Print.Count(count, "change")} to be applied{(names.Length > 0 ? $", including {names}" : "")}";
    }

    private async Task RequestAsync(LiveResource source, CancellationToken cancellationToken)
    {
        var now = services.Time.GetUtcNow().UtcDateTime.ToString("O", CultureInfo.InvariantCulture);
        var patch = source.Stored.ToAnnotationPatch(MetadataKeys.ReconcileRequestedAt, now);
        await api.ApplyAsync(patch, ApplyOptions.CliPatch, cancellationToken);
    }

    private async Task<ReconcileResult> WaitAsync(
        LiveResource source,
        bool waitsForChanges,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var live = await _locator.FindAsync(source.Key, cancellationToken);
            if (live is null || live.Stored.Uid != source.Stored.Uid)
                throw new CommandException($"{source.Key} was deleted before the request was complete");
            if (ReconcileResult.Of(live.Resource) is { } result)
            {
                await CheckMissingAsync(live, result, cancellationToken);
                // The request has repeated the creation of the missing resources, which can now succeed.
                var mayComplete = result.Ready || result.Reason == MissingResources.ConditionReason;
                if (!waitsForChanges || !mayComplete || _isNamespaceUnusable || result.Final)
                    return result;
                if (_lastResult is null)
                    Console.Note($"waiting for {DescribeWait(result)}");
                _lastResult = result;
            }

            await Task.Delay(PollInterval, services.Time, cancellationToken);
        }
    }

    private async Task CheckMissingAsync(
        LiveResource source,
        ReconcileResult result,
        CancellationToken cancellationToken
    )
    {
        if (_checkedVersion == source.Stored.ResourceVersion)
            return;
        var keys = MissingFindings.Of(source.Resource).Select(finding => finding.Resource).ToList();
        var problems = await new NamespaceCheck(api).FindProblemsAsync(
            keys.Select(key => key.Namespace),
            cancellationToken
        );
        var named = keys.Where(key => key.Name != MissingFindings.Unnamed).Take(MaxListedNames).ToList();
        var rest = result.MissingResources > named.Count ? $" and {result.MissingResources - named.Count} more" : "";
        var causes = string.Concat(problems.Values.Take(MaxListedNames).Select(problem => $"; {problem}"));
        _missing = result.MissingResources == 0 ? null : $"missing: {string.Join(", ", named)}{rest}{causes}";
        _isNamespaceUnusable = problems.Count > 0;
        _checkedVersion = source.Stored.ResourceVersion;
    }

    private int Report(ReconcileResult result)
    {
        Console.WriteResult(format, result, () => Describe(result));
        return result is { Ready: true, Suspended: false, BlockedChanges: 0, MissingResources: 0 }
            ? ExitCode.Success
            : ExitCode.Findings;
    }

    private IEnumerable<StyledLine> Describe(ReconcileResult result)
    {
        var tone = result.Ready ? Tone.Success : Tone.Error;
        var reason = result.Ready ? "" : $" [{result.Reason}]";
        yield return StyledLine.Of(($"{result.Source}: ", Tone.Strong), (result.Message + reason, tone));
        if (result.PendingChanges > 0)
            yield return StyledLine.Plain($"{Print.Count(result.PendingChanges, "change")} in progress");
        if (result.BlockedChanges > 0)
        {
            var blocked = $"{Print.Count(result.BlockedChanges, "change")} blocked or failed";
            yield return StyledLine.Of((blocked, Tone.Error));
            var lines = result.DescribeBlocked().ToList();
            foreach (var line in lines)
                yield return StyledLine.Plain($"  {line}");
            if (lines.Count < result.BlockedChanges)
                yield return StyledLine.Plain("run 'gitopskafka status -A' to list all of them");
        }

        if (_missing is not null)
            yield return StyledLine.Of((_missing, Tone.Error));
        if (result.Suspended)
            yield return StyledLine.Plain($"to resume the source, run: {Suspension.ResumeCommand(result.Source)}");
    }
}
