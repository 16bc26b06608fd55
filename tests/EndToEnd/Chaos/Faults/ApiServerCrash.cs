namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>Kills the only API server. Running pods are not affected.</summary>
internal sealed class ApiServerCrash(EmptyCluster cluster) : IFault
{
    public FaultKind Kind => FaultKind.ApiServerOutage;

    public string Description => "the API server is down";

    public FaultImpact Impact { get; } = new() { StopsApiServer = true };

    public async Task InjectAsync()
    {
        var controlPlane = cluster.Nodes.ControlPlane;
        await controlPlane.KillApiServerAsync();
        await Assert.ThrowsAsync<HttpRequestException>(() => controlPlane.Http.GetStringAsync("readyz"));
    }

    public Task HealAsync() => cluster.Nodes.ControlPlane.StartApiServerAsync(CancellationToken.None);
}
