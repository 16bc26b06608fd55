using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Sources;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// Tracks each GitSource resource with the given commits in place of its URL. Commit statuses and notifications are
/// left out, because they would be sent to the hosts that the manifest names.
/// </summary>
internal sealed class SourceTracker(IServiceProvider reconciler, List<string> commits)
{
    private readonly WatchCaches _caches = reconciler.GetRequiredService<WatchCaches>();

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await _caches.WaitForSyncAsync(cancellationToken);
        var cache = _caches.Of(ResourceKinds.Sources);
        var runs = new Dictionary<(string Uid, long Generation), Run>();
        try
        {
            while (true)
            {
                var version = cache.Version;
                var sources = cache
                    .Snapshot.Values.Where(live => !live.IsTerminating)
                    .OrderBy(live => live.Key)
                    .ToDictionary(live => (live.Uid, live.Generation));
                foreach (var key in runs.Keys.Except(sources.Keys).ToList())
                {
                    runs.Remove(key, out var run);
                    await run!.StopAsync();
                }

                foreach (var (key, live) in sources.Where(source => !runs.ContainsKey(source.Key)))
                {
                    var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
                    runs[key] = new Run(stop, TrackAsync(live, stop.Token));
                }

                await cache.WaitForChangeAsync(version, cancellationToken);
            }
        }
        finally
        {
            foreach (var run in runs.Values)
                await run.StopAsync();
        }
    }

    private async Task TrackAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var json = live.ToNode();
        json["spec"]!.AsObject().Remove("commitStatus");
        json["spec"]!.AsObject().Remove("notifications");
        var sequence = new RevisionSequence();
        try
        {
            await reconciler
                .GetRequiredService<GitSourceRunner>()
                .ReconcileAsync(
                    KubeObject.Of(live.Key.Type, json),
                    new Repository(live, sequence, commits),
                    sequence,
                    cancellationToken
                );
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The source was changed or deleted, or the process is stopping.
        }
    }

    private sealed record Run(CancellationTokenSource Stop, Task Completion)
    {
        public async Task StopAsync()
        {
            Stop.Cancel();
            await Completion;
            Stop.Dispose();
        }
    }

    private sealed class Repository(KubeObject source, RevisionSequence sequence, List<string> commits) : IDesiredSource
    {
        private Revision? _revision;

        public ResourceKey Key { get; } = ResourceKinds.ResourceOf(source.Key);

        public Task<Revision> ReadAsync(CancellationToken cancellationToken)
        {
            const string Author = "Grace <grace@example.com>";
            var (url, branch) = ($"{source.At("spec", "url")}", $"{source.At("spec", "branch")}");
            var sha = $"{new string('e', 39)}{(13 + commits.Count) % 16:x}";
            var number = sequence.Next(sha, commits.Count);
            if (_revision is not null && _revision.Commit.Sha == sha)
                return Task.FromResult(_revision);

            var commit = new Commit(Key, url, branch, sha, Author, Author, "Start", DateTimeOffset.UnixEpoch, number);
            var text = Encoding.UTF8.GetBytes(commits[^1]);
            ManifestFile[] files =
                text.Length == 0 ? [] : [ManifestParser.Parse("team.yaml", text, ManifestLimits.Default)];
            return Task.FromResult(_revision = RevisionReader.Read(commit, files));
        }
    }
}
