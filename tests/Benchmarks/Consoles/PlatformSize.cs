namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>The number of resources and events, which all follow from the number of topics. Immutable.</summary>
internal sealed record PlatformSize(int Topics)
{
    public int Events => Topics * 100;

    /// <summary>Also the number of schemas.</summary>
    public int Users => Math.Max(1, Topics / 10);

    public int Connectors => Math.Max(1, Topics / 100);

    /// <summary>Each topic is read by one group.</summary>
    public int Groups => Math.Max(1, Topics / 20);
}
