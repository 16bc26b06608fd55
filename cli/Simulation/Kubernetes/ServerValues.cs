namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Generates the values that the API server assigns: UIDs, name suffixes, cluster IPs and node ports. The same seed
/// produces the same values. Thread-safe.
/// </summary>
internal sealed class ServerValues(Random random)
{
    // The alphabet has no vowels or easily confused characters. Source:
    // https://github.com/kubernetes/apimachinery/blob/master/pkg/util/rand/rand.go.
    private const string NameLetters = "bcdfghjklmnpqrstvwxz2456789";

    private readonly Lock _lock = new();
    private int _lastAddress = 9;
    private int _lastNodePort = 29_999;

    public string NextUid()
    {
        var bytes = new byte[16];
        lock (_lock)
            random.NextBytes(bytes);
        return new Guid(bytes).ToString();
    }

    /// <summary>Returns five random characters for <c>generateName</c>.</summary>
    public string NextNameSuffix()
    {
        lock (_lock)
            return new string(random.GetItems<char>(NameLetters, 5));
    }

    /// <summary>
    /// Returns the cluster IP of a Service. If the Service does not set one, it allocates an address in 10.96.0.0/16.
    /// </summary>
    public string ClusterIpOf(JsonObject service)
    {
        if (service["spec"]?["clusterIP"] is { } existing)
            return existing.GetValue<string>();
        var number = Interlocked.Increment(ref _lastAddress);
        return $"10.96.{number / 256 % 256}.{number % 256}";
    }

    public int NextNodePort() => Interlocked.Increment(ref _lastNodePort);
}
