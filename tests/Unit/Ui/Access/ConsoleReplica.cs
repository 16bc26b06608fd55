using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>One running console process and its two ports.</summary>
internal sealed record ConsoleReplica(WebApplication Application, LoopbackPort Port, LoopbackPort HealthPort)
    : IAsyncDisposable
{
    public async ValueTask DisposeAsync()
    {
        await Application.StopAsync(CancellationToken.None);
        await Application.DisposeAsync();
        Port.Dispose();
        HealthPort.Dispose();
    }
}
