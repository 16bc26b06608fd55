using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.Webhook.Certificates;

/// <summary>
/// Simulates webhook replicas that can interleave or crash at every API call, and whose clocks are minutes apart. The
/// same seed produces the same run.
/// </summary>
internal sealed class WebhookReplicaSimulation
{
    private static readonly DateTimeOffset Start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly Random _random;
    private readonly FakeWebhookConfigurationApi _api = new();
    private readonly HashSet<ReplicaProcess> _reconciling = [];
    private readonly ReplicaProcess[] _replicas;
    private DateTimeOffset _now = Start;
    private int _createdCount;

    public WebhookReplicaSimulation(int seed, int count)
    {
        _random = new Random(seed);
        _replicas = [.. Enumerable.Range(0, count).Select(_ => CreateReplica($"webhook-{_createdCount++}"))];
        _api.Interleave = InterleaveAsync;
    }

    /// <summary>The key identifiers of the CAs that issued a served certificate during the run.</summary>
    public HashSet<string> ObservedCas { get; } = [];

    public int Crashes { get; private set; }

    public async Task RunAsync(int rounds)
    {
        for (var round = 0; round < rounds; round++)
        {
            AdvanceTime(TimeSpan.FromMinutes(_random.Next(60)));
            if (_random.Next(15) == 0)
                _api.RequestRotation($"{round}");
            await ReconcileAsync(_random.Next(_replicas.Length));
            AssertAllTrusted();
        }
    }

    private ReplicaProcess CreateReplica(string name) =>
        new(_api, name, _now + TimeSpan.FromMinutes(_random.Next(-20, 21)));

    private void AdvanceTime(TimeSpan duration)
    {
        _now += duration;
        foreach (var replica in _replicas)
            replica.Time.Advance(duration);
    }

    private async Task ReconcileAsync(int index)
    {
        var replica = _replicas[index];
        if (!_reconciling.Add(replica))
            return;
        try
        {
            await replica.ReconcileAsync();
        }
        catch (CrashException)
        {
            // Either the container restarts or a new pod replaces the crashed one.
            Crashes++;
            _replicas[index] = CreateReplica(_random.Next(2) == 0 ? replica.Name : $"webhook-{_createdCount++}");
        }
        finally
        {
            _reconciling.Remove(replica);
        }
    }

    private async Task InterleaveAsync()
    {
        AssertAllTrusted();
        if (_random.Next(5) == 0)
            await ReconcileAsync(_random.Next(_replicas.Length));
        AssertAllTrusted();
        if (_random.Next(100) == 0)
            throw new CrashException();
    }

    /// <summary>
    /// Verifies each served certificate as an API server does in a TLS handshake, using the API server's clock.
    /// </summary>
    private void AssertAllTrusted()
    {
        foreach (var served in _replicas.Select(replica => replica.ServedCertificate).OfType<Certificate>())
        {
            Assert.Contains(_api.Trusted, ca =>
                ca.KeyId == served.IssuerKeyId && ca.NotBefore <= _now && ca.NotAfter > _now
            );
            Assert.True(served.NotBefore <= _now && served.NotAfter > _now, $"{served} is not valid at {_now:u}");
            ObservedCas.Add(served.IssuerKeyId!);
        }
    }

    private sealed class CrashException : Exception;
}
