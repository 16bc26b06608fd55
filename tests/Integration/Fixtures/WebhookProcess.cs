namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Runs the webhook with a certificate from files, for a real API server to call.</summary>
internal sealed class WebhookProcess(string folder, CertificateAuthority ca) : IAsyncDisposable
{
    private readonly WebhookAddress _address = new(folder, ca);
    private WebhookReplica? _replica;

    /// <summary>The URL that receives admission reviews.</summary>
    public Uri Url => new($"https://{_address.Port.Address}/validate");

    /// <summary>The base URL of the health and metrics endpoints.</summary>
    public Uri HealthUrl => _replica!.HealthUrl;

    public double ResidentMiB => _replica!.ResidentMiB;

    /// <summary>
    /// The MutatingWebhookConfiguration that enables defaulting. <see cref="StartAsync"/> does not apply it.
    /// </summary>
    public string MutatingConfiguration => _address.MutatingConfiguration;

    /// <summary>The ValidatingWebhookConfiguration from the install manifests, with the address of this webhook.</summary>
    public string ValidatingConfiguration => _address.WithLocalAddress(WebhookAddress.ValidatingConfiguration);

    /// <summary>Starts the webhook, waits until its caches are synced and applies the webhook configuration.</summary>
    /// <param name="configuration">
    /// The webhook configuration as in the install manifests, which refers to a Service.
    /// </param>
    public async Task StartAsync(Kubectl kubectl, string configuration, CancellationToken cancellationToken)
    {
        _replica = await WebhookReplica.StartAsync(
            Path.Combine(folder, "webhook.log"),
            _address.Port,
            kubectl.KubeconfigPath,
            Niceness.Default,
            "--certificate-file",
            _address.CertificateFile,
            "--key-file",
            _address.KeyFile
        );
        (await kubectl.ApplyAsync(_address.WithLocalAddress(configuration), cancellationToken)).EnsureSuccess();
    }

    public async ValueTask DisposeAsync()
    {
        if (_replica is not null)
            await _replica.DisposeAsync();
    }
}
