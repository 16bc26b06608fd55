using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Checks that nodes and clients can complete TLS handshakes with each other while certificates change. Both kinds of
/// client must work: those that keep the certificate and trust bundle that they had when this checker was created, and
/// those that load what is currently published. Handshakes are slow, so a successful one is repeated only if a
/// certificate, a trust bundle or the time has changed. Nothing else affects its result.
/// </summary>
internal sealed class HandshakeChecker
{
    private readonly CertificateHarness _harness;
    private readonly Dictionary<
        (Certificate Ca, Certificate? CrossCertificate, DateTimeOffset Now),
        IssuedCertificate
    > _issued = [];
    private readonly HashSet<(
        string Server,
        string ServerTrust,
        string IssueClientCertificate,
        string ClientTrust,
        DateTimeOffset Now
    )> _checked = [];
    private readonly IssuedCertificate _originalClient;
    private string _trust;

    public HandshakeChecker(CertificateHarness harness)
    {
        _harness = harness;
        _trust = harness.ReadFile("orders-cluster-ca", "ca.crt");
        _originalClient = IssueClientCertificate()
            ?? throw new InvalidOperationException("the clients CA is missing or unusable");
    }

    /// <summary>
    /// Makes every client load the trust bundle that is currently published. Clients keep their certificates.
    /// </summary>
    public void ReloadTrust() => _trust = _harness.ReadFile("orders-cluster-ca", "ca.crt");

    /// <summary>
    /// Applies all remaining steps. After each step, the nodes reload one at a time, and all handshakes are checked
    /// after each reload.
    /// </summary>
    /// <returns>The names of the steps.</returns>
    public async Task<List<string>> RunStepsAsync()
    {
        var stepNames = new List<string>();
        await CheckAllHandshakesAsync("before the first step");
        while (_harness.ApplyNextStep() is { } step)
        {
            stepNames.Add(step.GetType().Name);
            Assert.True(stepNames.Count < 50, string.Join(" ", stepNames));
            await CheckAllHandshakesAsync(step.Describe());
            foreach (var node in _harness.Nodes)
            {
                _harness.Load(node);
                await CheckAllHandshakesAsync($"{step.Describe()}, loaded by {node.Pod}");
            }
        }

        return stepNames;
    }

    /// <summary>
    /// Returns a client certificate that the clients CA issues at the current time, or null if that CA is not usable.
    /// </summary>
    private IssuedCertificate? IssueClientCertificate()
    {
        if (_harness.State.Clients is not { UsableCa: { } ca, CrossSigned: var crossCertificate })
            return null;
        var issuer = (ca.Certificate, crossCertificate, _harness.Now);
        if (!_issued.TryGetValue(issuer, out var client))
            _issued[issuer] = client = CertificateIssuer.ForClient(
                ca,
                crossCertificate,
                "billing",
                _harness.Desired.Times.LeafLifetime,
                _harness.Now
            );
        return client;
    }

    private async Task CheckAllHandshakesAsync(string phase)
    {
        string[] trustBundles =
        [
            _trust,
            .. _harness.FindSecret("orders-cluster-ca") is null
                ? []
                : new[] { _harness.ReadFile("orders-cluster-ca", "ca.crt") },
        ];
        IssuedCertificate[] clients =
        [
            _originalClient,
            .. IssueClientCertificate() is { } newest ? [newest] : Array.Empty<IssuedCertificate>(),
        ];
        foreach (var server in _harness.Nodes)
        {
            foreach (var (client, trust) in from client in clients from trust in trustBundles select (client, trust))
                await CheckHandshakeAsync(
                    server,
                    server.ClientsTrust,
                    client,
                    trust,
                    $"{phase}: a client connects to {server.Pod}"
                );
            foreach (var other in _harness.Nodes)
                await CheckHandshakeAsync(
                    server,
                    server.ClusterTrust,
                    other.Leaf!,
                    other.ClusterTrust,
                    $"{phase}: {other.Pod} connects to {server.Pod}"
                );
        }
    }

    private async Task CheckHandshakeAsync(
        LoadedNode server,
        string serverTrust,
        IssuedCertificate client,
        string clientTrust,
        string description
    )
    {
        var leaf = server.Leaf!;
        if (!_checked.Add((leaf.ChainPem, serverTrust, client.ChainPem, clientTrust, _harness.Now)))
            return;
        var reason = await Handshake.TryAsync(leaf, serverTrust, client, clientTrust, server.Host, _harness.Now);
        Assert.True(reason is null, $"{description}: {reason}");
    }
}
