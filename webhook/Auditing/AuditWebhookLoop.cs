using System.Security.Cryptography;

namespace GitOpsKafka.Webhook.Auditing;

/// <summary>
/// Keeps the <see cref="AuditWebhookEntry"/> in the ValidatingWebhookConfiguration, and checks the token of a request.
/// The configuration is the only store of the token, and the replica that writes first generates it. Thread-safe.
/// </summary>
/// <param name="publisher">Null if the audit log is not configured, in which case no entry is added.</param>
internal sealed class AuditWebhookLoop(
    IKubernetesApi kubernetes,
    IOptions<WebhookOptions> options,
    TimeProvider time,
    ILogger<AuditWebhookLoop> logger,
    IEventPublisher? publisher = null
) : BackgroundService
{
    /// <summary>The interval while the token is unknown.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly ObjectKey _key = new(
        ResourceType.ValidatingWebhookConfigurations,
        "",
        options.Value.ConfigurationName
    );
    private volatile string? _token;
    private volatile bool _hasTried;

    /// <summary>
    /// Null after the first attempt, even if it failed, because validation must not wait for the audit log.
    /// </summary>
    public string? NotReadyReason =>
        _hasTried || publisher is null ? null : "the webhook for the audit log is not registered yet";

    /// <summary>Returns whether a caller knows the token, which the API server has from the configuration.</summary>
    public bool Accepts(string token) =>
        _token is { } expected
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(token), Encoding.UTF8.GetBytes(expected));

    /// <summary>Adds or updates the entry, and reads its token.</summary>
    /// <returns>A description of the missing object, or null if nothing is missing.</returns>
    /// <exception cref="KubernetesApiException">A request failed, or another replica wrote first.</exception>
    internal async Task<string?> ReconcileAsync(CancellationToken cancellationToken)
    {
        var live = await kubernetes.GetAsync(_key, cancellationToken);
        InstallationObjects.RequireState(live);
        var webhooks = live?.ToNode()["webhooks"]?.AsArray() ?? [];
        if (Find(webhooks, AuditWebhookEntry.ValidatingName) is not { } validating)
        {
            _token = null;
            return $"{_key.Type.Kind} {_key.Name} has no webhook {AuditWebhookEntry.ValidatingName}; apply it";
        }

        var current = Find(webhooks, AuditWebhookEntry.Name);
        var token = AuditWebhookEntry.TokenOf(current)
            ?? RandomNumberGenerator.GetHexString(AuditWebhookEntry.TokenLength, lowercase: true);
        // The API server can use a new token before the write has returned.
        _token = token;
        var desired = AuditWebhookEntry.Render(validating, token);
        if (!JsonNode.DeepEquals(current, desired))
            await kubernetes.ApplyAsync(
                WithEntry(live!, webhooks, desired),
                ApplyOptions.WorkerPatch,
                cancellationToken
            );
        return null;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        string? lastProblem = null;
        while (publisher is not null)
        {
            var problem = await TryReconcileAsync(stoppingToken);
            if (problem is not null && problem != lastProblem)
                logger.AuditWebhookNotRegistered(problem);
            lastProblem = problem;
            _hasTried = true;
            await Task.Delay(problem is null ? options.Value.CertificateInterval : RetryInterval, time, stoppingToken);
        }
    }

    private async Task<string?> TryReconcileAsync(CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await ReconcileAsync(cancellationToken);
            }
            catch (KubernetesApiException conflict) when (conflict.IsConflict && attempt < 5)
            {
                // Another replica wrote first. The next attempt reads its token.
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                // The API server quotes an invalid field, which can be the path.
                return _token is { } token
                    ? failure.Message.Replace(token, "TOKEN", StringComparison.Ordinal)
                    : failure.Message;
            }
        }
    }

    private static JsonNode? Find(JsonArray webhooks, string name) =>
        webhooks.FirstOrDefault(webhook => webhook?["name"]?.ToString() == name);

    /// <summary>The patch replaces all webhooks. The version makes a concurrent write fail.</summary>
    private static KubeObject WithEntry(KubeObject live, JsonArray webhooks, JsonObject entry)
    {
        var others = webhooks.Where(webhook => webhook?["name"]?.ToString() != AuditWebhookEntry.Name);
        var patch = new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = live.Key.Name, ["resourceVersion"] = live.ResourceVersion },
            ["webhooks"] = new JsonArray([.. others.Select(webhook => webhook?.DeepClone()), entry]),
        };
        return KubeObject.Of(live.Key.Type, patch);
    }
}
