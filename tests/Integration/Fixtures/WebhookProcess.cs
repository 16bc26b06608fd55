using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>The webhook with a certificate from files, called by the real API server.</summary>
internal sealed class WebhookProcess(string folder, CertificateAuthority authority) : IAsyncDisposable
{
    private readonly WebhookAddress _address = new(folder, authority);
    private WebhookReplica? _replica;

    /// <summary>Where reviews are sent.</summary>
    public Uri Url => new($"https://{_address.Port.Address}/validate");

    /// <summary>Where health and metrics are.</summary>
    public Uri Health => _replica!.Health;

    public double ResidentMiB => _replica!.ResidentMiB;

    /// <summary>Registers it for defaults, which <see cref="StartAsync"/> does not.</summary>
    public string Defaulting => _address.Defaulting;

    /// <summary>Returns when it knows what is stored, and is registered.</summary>
    /// <param name="registration">As it is shipped, with a Service.</param>
    public async Task StartAsync(Kubectl kubectl, string registration, CancellationToken cancellationToken)
    {
        _replica = await WebhookReplica.StartAsync(
            Path.Combine(folder, "webhook.log"), _address.Port, kubectl.KubeconfigPath, Niceness.Usual, "--certificate-file", _address.CertificateFile, "--key-file", _address.KeyFile);
        (await kubectl.ApplyAsync(_address.Here(registration), cancellationToken)).MustSucceed();
    }

    /// <inheritdoc cref="WebhookReplica.ReviewsAsync"/>
    public Task<double> ReviewsAsync() => _replica!.ReviewsAsync();

    public async ValueTask DisposeAsync()
    {
        if (_replica is not null)
            await _replica.DisposeAsync();
    }
}
