using GitOpsKafka.Backup.Retention;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Divides the tasks of a round among the shards. Shards keep no state, so each round divides them anew, and the
/// coordinator itself copies the tasks of a shard that fails. Thread-safe.
/// </summary>
internal sealed class ShardDispatcher(ShardCopier local, IReadOnlyList<IRemoteShard> remotes)
{
    /// <param name="request">All tasks of the round, with the rate limit of all shards together.</param>
    /// <returns>The merged result, and the failure of each shard that did not do its part.</returns>
    /// <exception cref="BackupException">The store failed.</exception>
    public async Task<(CopyResult Result, List<JobFault> Failures)> CopyAsync(
        BackupRepository repository,
        CopyRequest request,
        CancellationToken cancellationToken
    )
    {
        var parts = CopyTask.Distribute(request.Tasks, remotes.Count + 1);
        var shares = request.MaxBytesPerSecond is { } rate ? DivideRate(rate, parts) : null;
        var failures = new JobFault?[parts.Count];
        var results = new CopyResult?[parts.Count];
        try
        {
            await Concurrently.RunAsync(parts.Count, CopyPartAsync, cancellationToken);
            var orphaned = parts.Where((_, index) => results[index] is null).SelectMany(part => part).ToList();
            var replacement = await local.CopyAsync(repository, request with { Tasks = orphaned }, cancellationToken);
            return (CopyResult.Merge([.. results.OfType<CopyResult>(), replacement]), [.. failures.OfType<JobFault>()]);
        }
        catch
        {
            // A shard that did not finish deletes its own packs.
            await AbandonedPacks.DeleteAsync(repository, results.SelectMany(result => result?.Packs ?? []));
            throw;
        }

        async ValueTask CopyPartAsync(int index, CancellationToken token)
        {
            var part = request with { Tasks = parts[index], MaxBytesPerSecond = shares?[index] };
            try
            {
                results[index] =
                    index == 0
                        ? await local.CopyAsync(repository, part, token)
                        : await remotes[index - 1].CopyAsync(part, token);
            }
            catch (BackupException failure) when (index > 0)
            {
                failures[index] = failure.ToFault();
            }
        }
    }

    /// <summary>
    /// Divides a rate in proportion to the offsets of each part. A fifth of it is divided equally, because a part with
    /// few offsets can have large records.
    /// </summary>
    public static long[] DivideRate(long rate, IReadOnlyList<List<CopyTask>> parts)
    {
        var backlogs = parts.Select(part => (double)part.Sum(task => task.End - task.From)).ToList();
        var total = backlogs.Sum();
        var weights = backlogs.Select(backlog => (0.2 / parts.Count) + (0.8 * backlog / total));
        return [.. weights.Select(weight => Math.Max((long)Math.Round(rate * weight), 1))];
    }
}
