using GitOpsKafka.Clients.Git;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>Converts the spec of a GitSource to the configuration of the components that track it. Pure.</summary>
internal static class SourceSettings
{
    /// <summary>
    /// The maximum delay after a failed poll, so that a source with a long interval still detects a recovered server
    /// quickly.
    /// </summary>
    public static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(15);

    /// <param name="shared">The reconciler's options, whose limits and cache directory apply to all sources.</param>
    public static GitSourceOptions ToGitOptions(GitSource source, GitSourceOptions shared) =>
        new()
        {
            // With credentials, SourceAccess applies the user name of an HTTPS URL. These options have no credentials.
            Url = source.Spec.Credentials is null ? source.Spec.Url : GitUrl.Parse(source.Spec.Url).Text,
            Branch = source.Spec.Branch,
            Tag = source.Spec.Tag,
            Semver = source.Spec.Semver,
            Commit = source.Spec.Commit,
            Path = source.Spec.Path ?? "",
            DefaultNamespace = source.Spec.DefaultNamespace,
            Helm = new HelmOptions
            {
                ValuesFiles = string.Join(',', source.Spec.Helm?.ValuesFiles ?? []),
                Values = source.Spec.Helm?.Values?.ToString(),
                ReleaseName = source.Spec.Helm?.ReleaseName,
                Namespace = source.Spec.Helm?.Namespace,
            },
            ToolPath = shared.ToolPath,
            RenderTimeout = shared.RenderTimeout,
            MaxRenderMemoryBytes = shared.MaxRenderMemoryBytes,
            Name = source.Metadata.Name,
            Namespace = source.Metadata.Namespace,
            Timeout = shared.Timeout,
            FetchDepth = shared.FetchDepth,
            CacheDirectory = shared.CacheDirectory,
            MaxFiles = shared.MaxFiles,
            MaxFileBytes = shared.MaxFileBytes,
            MaxTotalBytes = shared.MaxTotalBytes,
            MaxFetchBytes = shared.MaxFetchBytes,
        };

    /// <param name="reconcilerNamespace">The namespace of the reconciler's own source.</param>
    public static ManifestReading CreateReading(string reconcilerNamespace, WatchCaches live)
    {
        var reading = ReconcilerServices.CreateReading(live);
        var scopes = live.Of(ResourceKinds.Sources).Scope.SplitByNamespace();
        var watched = scopes.Select(scope => scope.Namespace).OfType<string>().ToArray();
        return reading with
        {
            Assemble = (commit, files) =>
                SourceScope.Check(reading.Assemble(commit, files), reconcilerNamespace, watched),
        };
    }

    /// <summary>
    /// Returns the intervals of a source, clamped to the range that rule GS-04 allows. The GitSource may have bypassed
    /// the webhook, and a timer cannot run for years.
    /// </summary>
    public static LoopIntervals ToIntervals(GitSource source)
    {
        var configured = DurationText.TryParse(source.Spec.Interval) ?? TimeSpan.MaxValue;
        var interval = new TimeSpan(Math.Clamp(configured.Ticks, TimeSpan.TicksPerSecond, TimeSpan.TicksPerDay));
        return LoopIntervals.Default with
        {
            Poll = interval,
            Retry = interval < MaxRetryDelay ? interval : MaxRetryDelay,
        };
    }

    public static PlanPolicy ToPolicy(GitSource source, ReconcilerOptions options) =>
        new()
        {
            Prune = source.Spec.Prune,
            MaxDeletes = source.Spec.MaximumDeletes,
            RestoreDrift = source.Spec.RestoreDrift,
            IsPaused = options.Paused || source.Spec.Suspend,
            ReconcileUnmanaged = false,
        };
}
