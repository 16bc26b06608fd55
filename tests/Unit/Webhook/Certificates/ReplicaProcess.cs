using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Webhook;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Certificates.SelfManaged;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook.Certificates;

/// <summary>One replica of the webhook, without the HTTPS server.</summary>
internal sealed class ReplicaProcess
{
    private readonly WebhookCaReconciler _reconciler;
    private (LoadedCertificate? Current, Certificate? Parsed) _cached;

    /// <param name="now">The initial time of the replica's clock.</param>
    public ReplicaProcess(FakeWebhookConfigurationApi api, string name, DateTimeOffset now)
    {
        (Name, Time) = (name, new FakeTimeProvider(now));
        Serving = new ServingCertificate(Time);
        _reconciler = new WebhookCaReconciler(
            api,
            Options.Create(new WebhookOptions { Replica = name }),
            Serving,
            Time,
            NullLogger<WebhookCaReconciler>.Instance
        );
    }

    public string Name { get; }

    public FakeTimeProvider Time { get; }

    public ServingCertificate Serving { get; }

    /// <summary>The certificate that the replica serves, or null until one has been issued.</summary>
    public Certificate? ServedCertificate
    {
        get
        {
            if (Serving.Current is { } current && !ReferenceEquals(current, _cached.Current))
                _cached = (current, Certificate.From(current.Certificate));
            return _cached.Parsed;
        }
    }

    /// <summary>The key identifier of the CA that issued <see cref="ServedCertificate"/>.</summary>
    public string? IssuerKeyId => ServedCertificate?.IssuerKeyId;

    public Task<string?> ReconcileAsync() => _reconciler.ReconcileAsync(CancellationToken.None);
}
