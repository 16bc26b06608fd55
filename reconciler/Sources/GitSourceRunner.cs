using GitOpsKafka.Clients.Git;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Tracks one GitSource with the same components as the repository in the reconciler's options. Thread-safe.
/// </summary>
/// <param name="services">
/// Provides the services that all sources share: the caches, the Kafka clients and the event publisher.
/// </param>
internal sealed class GitSourceRunner(
    IServiceProvider services,
    IKubernetesApi kubernetes,
    IOptions<GitSourceOptions> options,
    IOptions<ReconcilerOptions> reconcilerOptions,
    TimeProvider time
) : IDisposable
{
    /// <summary>
    /// The number of sources that parse manifests concurrently. Parsing needs more memory than the parsed result.
    /// </summary>
    private const int MaxConcurrentReads = 4;

    private readonly SemaphoreSlim _readSlots = new(MaxConcurrentReads);

    /// <summary>Runs until canceled.</summary>
    /// <param name="stoppingToken">
    /// Canceled when the process shuts down. Only then is the local copy kept for the next start.
    /// </param>
    public async Task RunAsync(KubeObject live, CancellationToken stoppingToken, CancellationToken cancellationToken)
    {
        var source = ResourceJson.Read<GitSource>(live.Json);
        if ((Validate(source) ?? services.GetService<SourceRestriction>()?.Reason) is { } reason)
        {
            var reporter = Create<SourceStatusReporter>(live);
            // Report repeatedly, because the API server may have been unavailable. An unchanged status is not written
            // again.
            while (true)
            {
                await reporter.ReportAsync(reason, cancellationToken);
                await Task.Delay(SourceSettings.MaxRetryDelay, time, cancellationToken);
            }
        }

        var sequence = new RevisionSequence();
        var reading = SourceSettings.CreateReading(options.Value.Namespace, services.GetRequiredService<WatchCaches>());
        using var repository = new GitDesiredSource(
            Options.Create(SourceSettings.ToGitOptions(source, options.Value)),
            reading,
            sequence,
            time,
            services.GetRequiredService<ILogger<GitDesiredSource>>()
        )
        {
            AccessProvider = new SourceAccess(source, kubernetes).ReadAsync,
            ReadSlots = _readSlots,
        };
        try
        {
            await ReconcileAsync(live, repository, sequence, cancellationToken);
        }
        finally
        {
            repository.KeepsCopy = stoppingToken.IsCancellationRequested;
        }
    }

    /// <summary>
    /// Polls the repository of a GitSource, plans its revisions and reports its status until canceled.
    /// </summary>
    /// <param name="sequence">The sequence with which the repository numbers its commits.</param>
    public async Task ReconcileAsync(
        KubeObject live,
        IDesiredSource repository,
        RevisionSequence sequence,
        CancellationToken cancellationToken
    )
    {
        var source = ResourceJson.Read<GitSource>(live.Json);
        var reporter = Create<SourceStatusReporter>(live);
        var tracker = Create<RevisionTracker>(
            repository,
            sequence,
            new WakeUpSignal(time),
            SourceSettings.ToIntervals(source)
        );
        var requests = new RequestLog(
            time,
            reconcilerOptions.Value.RequeueAfter,
            services.GetRequiredService<DependencyStates>()
        );
        var policy = SourceSettings.ToPolicy(source, reconcilerOptions.Value) with
        {
            SystemResources = services.GetRequiredService<PlanPolicy>().SystemResources,
        };
        var reconciler = Create<Loop.Reconciler>(policy, requests);
        var passes = Create<PassLoop>(tracker, Create<OtherSourcesObserver>(tracker), reconciler);
        List<Func<CancellationToken, Task>> loops =
        [
            tracker.RunAsync,
            passes.RunAsync,
            token => reporter.RunAsync(tracker, passes, Create<ReconcileRequests>(tracker, passes), token),
        ];
        // The feedback starts first, so that it observes the first pass.
        if (source.Spec.CommitStatus is not null || source.Spec.Notifications is not null)
            loops.Insert(0, token => RunFeedbackAsync(source, tracker, passes, token));
        try
        {
            await Loops.RunAsync(cancellationToken, loops);
        }
        finally
        {
            tracker.Sources.Remove(tracker);
        }
    }

    public void Dispose() => _readSlots.Dispose();

    /// <summary>Runs the feedback under its own supervisor, so that its failure does not stop the source.</summary>
    private Task RunFeedbackAsync(
        GitSource source,
        RevisionTracker tracker,
        PassLoop passes,
        CancellationToken cancellationToken
    )
    {
        var feedback = services.GetRequiredService<FeedbackLoop>();
        var receivers = FeedbackReceivers.Of(source.Spec, new SourceAccess(source, kubernetes));
        var supervisor = services.GetRequiredService<LoopSupervisor>();
        return supervisor.RunAsync(
            nameof(FeedbackLoop),
            token => feedback.RunAsync(receivers, tracker, passes, source.Status, token),
            cancellationToken
        );
    }

    /// <summary>Returns a problem that only a change of the spec or the name can fix; null if there is none.</summary>
    private BlockReason? Validate(GitSource source) =>
        source.Key == services.GetRequiredService<IDesiredSource>().Key
            ? new BlockReason(
                "NameTaken",
                "the repository in the reconciler's configuration already has this name; "
                    + "rename this GitSource, or remove that repository from the configuration"
            )
        : GitUrl.Parse(source.Spec.Url).Transport is GitTransport.Local
            ? new BlockReason("InvalidSpec", "spec.url must refer to a Git server")
        : new GitSourceConsistencyValidator().Validate(null, SourceSettings.ToGitOptions(source, options.Value))
            is { Failed: true, FailureMessage: { } message }
            ? new BlockReason("InvalidSpec", message)
        : null;

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(services, arguments);
}
