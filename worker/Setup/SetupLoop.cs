namespace GitOpsKafka.Worker.Setup;

/// <summary>
/// Runs the configured steps of <see cref="InstallationSetup"/>. A failure is expected during an installation, because
/// the API server rejects a GitSource until the webhook is ready, so each step is retried.
/// </summary>
internal sealed partial class SetupLoop(
    InstallationSetup setup,
    IOptions<SetupOptions> options,
    LoopSupervisor supervisor,
    TimeProvider time,
    ILogger<SetupLoop> logger
) : BackgroundService
{
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, string> _lastErrors = new(StringComparer.Ordinal);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        options.Value is { LabelNamespace: false, SourceConfigMap: null or "" }
            ? Task.CompletedTask
            : supervisor.RunAsync(nameof(SetupLoop), RunAsync, stoppingToken);

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        var needsLabel = options.Value.LabelNamespace;
        while (true)
        {
            if (needsLabel)
                needsLabel = !await TryAsync("label the namespace", () => setup.LabelNamespaceAsync(cancellationToken));
            if (options.Value.SourceConfigMap is { Length: > 0 } configMap)
                await TryAsync("apply the GitSource", () => ApplySourceAsync(configMap, cancellationToken));
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private async Task ApplySourceAsync(string configMap, CancellationToken cancellationToken)
    {
        if (await setup.ApplySourceAsync(configMap, cancellationToken) is { } source)
            LogSourceApplied(source.Name, configMap);
    }

    /// <summary>Runs a step. A failure is logged unless it equals the previous failure of the step.</summary>
    /// <returns>Whether the step succeeded.</returns>
    private async Task<bool> TryAsync(string step, Func<Task> run)
    {
        try
        {
            await run();
            _lastErrors.Remove(step);
            return true;
        }
        catch (Exception exception) when (exception is KubernetesApiException or FormatException)
        {
            if (_lastErrors.GetValueOrDefault(step) != exception.Message)
                LogStepFailed(step, exception.Message);
            _lastErrors[step] = exception.Message;
            return false;
        }
    }

    [LoggerMessage(2300, LogLevel.Information, "Applied GitSource {Name} from ConfigMap {ConfigMap}")]
    private partial void LogSourceApplied(string name, string configMap);

    [LoggerMessage(2301, LogLevel.Warning, "Failed to {Step}; retrying: {Reason}")]
    private partial void LogStepFailed(string step, string reason);
}
