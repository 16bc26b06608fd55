using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Reports the progress of sources as commit statuses and notifications (decision 0048). It only reads the results of
/// the passes, so no pass waits for it. Thread-safe.
/// </summary>
internal sealed class FeedbackLoop(
    IOptions<FeedbackOptions> options,
    IOptions<ConsoleLinkOptions> console,
    WatchCaches caches,
    TimeProvider time,
    IMeterFactory meters,
    ILogger<FeedbackLoop> logger
)
{
    /// <summary>The minimum time between two assessments, each of which reads every status of a source.</summary>
    private static readonly TimeSpan AssessmentInterval = TimeSpan.FromMilliseconds(500);

    private readonly Counter<long> _deliveries = meters
        .Create(SourceMetrics.Name)
        .CreateCounter<long>(
            "gitopskafka.source.feedback",
            description: "Number of commit statuses and notifications that were delivered or dropped, "
                + "and of failed attempts"
        );

    private readonly FeedbackHttp _http = new(options.Value.Timeout, time);

    /// <summary>Null if the URL of the console is not configured.</summary>
    private readonly ConsoleLinks? _links = ConsoleLinks.Of(console.Value.Url);

    /// <summary>Reports one source until canceled.</summary>
    /// <param name="stored">The status that an earlier process reported; null if there is none.</param>
    public async Task RunAsync(
        FeedbackReceivers receivers,
        RevisionTracker tracker,
        PassLoop passes,
        GitSourceStatus? stored,
        CancellationToken cancellationToken
    )
    {
        List<Func<CancellationToken, Task>> loops = [];
        CommitStatusTracker? statuses = null;
        if (receivers.Statuses is { } spec)
        {
            var client = new CommitStatusClient(
                tracker.Key,
                receivers.CloneUrl,
                spec,
                receivers.ReadToken,
                _http,
                _links
            );
            var queue = CreateQueue<CommitStatus>(client.SendAsync, tracker.Key, "commit_status");
            statuses = new CommitStatusTracker(stored?.Commit, status => queue.Add(status.Sha, status));
            loops.Add(queue.RunAsync);
        }

        NotificationTracker? notifications = null;
        if (receivers.Format is { } format)
        {
            var webhook = new NotificationClient(format, receivers.ReadUrl, _http, _links);
            var queue = CreateQueue<Notification>(webhook.SendAsync, tracker.Key, "notification");
            notifications = new NotificationTracker(tracker.Key, options.Value, time, next => queue.Add(next.Id, next));
            var resources = ProgressAssessor.ResourcesOf(tracker.Key, new ObservedState(caches.Observe()));
            notifications.Inherit(stored?.Conditions ?? [], resources);
            passes.RequestObserver = notifications.RecordRequested;
            loops.Add(queue.RunAsync);
        }

        loops.Add(token => AssessAsync(tracker, passes, statuses, notifications, token));
        await Loops.RunAsync(cancellationToken, loops);
    }

    private DeliveryQueue<T> CreateQueue<T>(
        Func<T, CancellationToken, Task> send,
        ResourceKey source,
        string channel
    ) => new(send, new DeliveryReporter(_deliveries, source, channel, logger), time);

    private async Task AssessAsync(
        RevisionTracker tracker,
        PassLoop passes,
        CommitStatusTracker? statuses,
        NotificationTracker? notifications,
        CancellationToken cancellationToken
    )
    {
        var assessor = new ProgressAssessor(time, options.Value);
        while (true)
        {
            var version = tracker.Activity.Version;
            // The tracker clears the error last, so the end of an error is never seen with the previous revision.
            var readError = tracker.LastError;
            var latest = tracker.Current;
            var progress = Assess(assessor, passes, tracker.Active);
            statuses?.Update(latest, progress, readError);
            if (progress is not null || tracker.Active is null)
                notifications?.Update(latest, readError, progress);
            await Task.Delay(AssessmentInterval, time, cancellationToken);
            if (notifications is not { IsCollecting: true })
                await tracker.Activity.WaitAsync(version, cancellationToken);
        }
    }

    /// <returns>Null while a new revision waits for its pass, and if no revision is active.</returns>
    private RevisionProgress? Assess(ProgressAssessor assessor, PassLoop passes, Revision? active)
    {
        var progress =
            passes.LastPlanned is { } planned && ReferenceEquals(planned.Revision, active)
                ? assessor.Assess(planned, new ObservedState(caches.Observe()))
                : null;
        if (passes.LastFailure is not { } failure || !ReferenceEquals(failure.Revision, active))
            return progress;

        var commit = failure.Revision.Commit;
        var problem = new Problem(ProblemType.Failed, commit.Source, failure.Reason.Code, failure.Reason.Explanation);
        HashSet<ResourceKey> unfinished = [commit.Source, .. progress?.Unfinished ?? Enumerable.Empty<ResourceKey>()];
        return progress is null
            ? new RevisionProgress(commit, [problem], unfinished) { IsPartial = true }
            : progress with
            {
                Problems = [problem, .. progress.Problems],
                Unfinished = unfinished,
            };
    }
}
