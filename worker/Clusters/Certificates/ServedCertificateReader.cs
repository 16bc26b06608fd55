using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>Probes nodes for the certificates that they present. Thread-safe.</summary>
internal sealed class ServedCertificateReader(ITlsProbe probe)
{
    /// <summary>
    /// The placeholder for a node whose listeners present different certificates, which means that not all have loaded
    /// the newest one.
    /// </summary>
    private const string MixedThumbprints = "different";

    /// <returns>
    /// The value for <see cref="CertificateState.ServedThumbprints"/>. A node is omitted if any of its listeners does
    /// not respond.
    /// </returns>
    public async Task<ImmutableDictionary<string, string>> ProbeAsync(
        ImmutableArray<TlsNode> nodes,
        CancellationToken cancellationToken
    )
    {
        var responses = await Task.WhenAll(
            nodes.Select(async node => (node.Pod, Thumbprint: await ProbeAsync(node, cancellationToken)))
        );
        return responses
            .Where(response => response.Thumbprint is not null)
            .ToImmutableDictionary(response => response.Pod, response => response.Thumbprint!);
    }

    private async Task<string?> ProbeAsync(TlsNode node, CancellationToken cancellationToken)
    {
        var thumbprints = await Task.WhenAll(
            node.Listeners.Select(listener => probe.ThumbprintAsync(node.Host, listener.Port, cancellationToken))
        );
        return thumbprints.Contains(null) ? null
            : thumbprints.Distinct().Count() == 1 ? thumbprints[0]
            : MixedThumbprints;
    }
}
