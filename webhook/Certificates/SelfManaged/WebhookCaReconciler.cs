using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// Applies the steps of <see cref="WebhookCaPlanner"/> for one replica. Each step is planned from the live objects, and
/// its write fails if another replica updated them first. Not thread-safe.
/// </summary>
internal sealed class WebhookCaReconciler(
    IKubernetesApi kubernetes,
    IOptions<WebhookOptions> options,
    ServingCertificate serving,
    TimeProvider time,
    ILogger<WebhookCaReconciler> logger
)
{
    /// <summary>A rotation takes five steps. If the limit is reached, the next reconciliation continues.</summary>
    private const int MaxSteps = 30;

    private readonly ObjectKey _secret = new(ResourceType.Secrets, options.Value.Namespace, options.Value.CaSecret);
    private readonly ObjectKey _validatingConfiguration = new(
        ResourceType.ValidatingWebhookConfigurations,
        "",
        options.Value.ConfigurationName
    );

    private Certificate? _served;
    private string? _trustedKeyId;
    private long _trustedSince;

    /// <summary>Applies every step that is currently possible.</summary>
    /// <returns>A description of the missing object, or null if nothing is missing.</returns>
    /// <exception cref="KubernetesApiException">The API server did not respond, or rejected a request.</exception>
    public async Task<string?> ReconcileAsync(CancellationToken cancellationToken)
    {
        for (var steps = 0; steps < MaxSteps; steps++)
        {
            // Read the configurations before the Secret, so that a caBundle is never overwritten with older data.
            var configurations = await GetConfigurationsAsync(cancellationToken);
            var validating = configurations.FirstOrDefault(configuration =>
                configuration.Key == _validatingConfiguration
            );
            serving.IsTrusted = validating?.Trusts(_served?.IssuerKeyId) == true;
            if (validating is null)
                return $"{_validatingConfiguration.Type.Kind} {_validatingConfiguration.Name} does not exist: "
                    + "apply manifests/install";
            if (await kubernetes.GetAsync(_secret, cancellationToken) is not { } secret)
                return $"Secret {_secret.Name} does not exist: apply manifests/install";
            InstallationObjects.RequireState(secret, SharedWebhookCa.ReplicasFile);
            var ca = SharedWebhookCa.FromSecret(secret);
            var state = new WebhookCaState(
                ca,
                configurations,
                options.Value.Replica,
                _served,
                HasTrustPropagated(ca, configurations)
            );
            if (WebhookCaPlanner.Next(state, time.GetUtcNow()) is not { } step)
                return null;
            await ApplyStepAsync(step, state, time.GetUtcNow(), cancellationToken);
        }

        return null;
    }

    private async Task<ImmutableArray<LiveWebhookConfiguration>> GetConfigurationsAsync(
        CancellationToken cancellationToken
    )
    {
        var found = ImmutableArray.CreateBuilder<LiveWebhookConfiguration>();
        // This configuration is optional, because users may disable defaulting.
        var mutating = _validatingConfiguration with { Type = ResourceType.MutatingWebhookConfigurations };
        foreach (var key in new[] { _validatingConfiguration, mutating })
        {
            if (await kubernetes.GetAsync(key, cancellationToken) is not { } live)
                continue;
            InstallationObjects.RequireState(live);
            found.Add(LiveWebhookConfiguration.Of(live));
        }

        return found.DrainToImmutable();
    }

    /// <summary>
    /// Returns whether the newest CA has been in every caBundle for long enough. API servers receive a new caBundle
    /// through a watch, and some receive it late.
    /// </summary>
    private bool HasTrustPropagated(SharedWebhookCa ca, ImmutableArray<LiveWebhookConfiguration> configurations)
    {
        var newest = ca.Trusted.FirstOrDefault()?.KeyId;
        if (newest is null || !configurations.All(configuration => configuration.Trusts(newest)))
            _trustedKeyId = null;
        else if (_trustedKeyId != newest)
            (_trustedKeyId, _trustedSince) = (newest, time.GetTimestamp());
        return _trustedKeyId is not null && time.GetElapsedTime(_trustedSince) >= options.Value.CertificateInterval;
    }

    private async Task ApplyStepAsync(
        WebhookCaStep step,
        WebhookCaState state,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (step is WebhookCaStep.ServeCertificate serve)
        {
            IssueAndServe(state, serve.ExpiresAt, now);
            return;
        }

        try
        {
            await kubernetes.ApplyAsync(
                RenderStep(step, state, now),
                new ApplyOptions(MetadataKeys.FieldManager),
                cancellationToken
            );
            logger.CaStepApplied(step);
        }
        catch (KubernetesApiException conflict) when (conflict.IsConflict)
        {
            // Another replica wrote first. The next iteration plans the remaining steps.
        }
    }

    private KubeObject RenderStep(WebhookCaStep step, WebhookCaState state, DateTimeOffset now) =>
        step switch
        {
            WebhookCaStep.RenewCa => state.Ca.WithNewCa(CreateCa(now), state.Trusted, now).ToSecret(_secret),
            WebhookCaStep.PublishCaBundle publish => publish.Configuration.WithCaBundle(state.Ca.TrustedPem),
            WebhookCaStep.RecordReplica register => state.Ca.WithReplica(register.Replica, now).ToSecret(_secret),
            WebhookCaStep.RemoveOldCas => state.Ca.WithoutOldCas().ToSecret(_secret),
            _ => throw new System.Diagnostics.UnreachableException(),
        };

    private static CertificateAuthority CreateCa(DateTimeOffset now) =>
        CertificateAuthority.Create(
            $"gitopskafka webhook CA {CertificateAnnotations.FormatTime(now)}",
            WebhookCertificateTimes.CaLifetime,
            now - WebhookCertificateTimes.ClockTolerance
        );

    private void IssueAndServe(WebhookCaState state, DateTimeOffset expiresAt, DateTimeOffset now)
    {
        var start = now - WebhookCertificateTimes.ClockTolerance;
        var issued = CertificateIssuer.ForNode(
            state.Ca.Issuer(now)!,
            crossSigned: null,
            new NodeNames("gitopskafka webhook", state.Hosts),
            expiresAt - start,
            start
        );
        var usable = new LoadedCertificate(issued.ChainPem, issued.Key.Reveal());
        serving.Replace(usable);
        _served = issued.Certificate;
        logger.CertificateLoaded(usable.Certificate.Subject, usable.Certificate.Thumbprint, usable.NotAfter);
    }
}
