using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Intercepts the requests to backup and restore pods. A poll is a write if it requests an action.</summary>
internal sealed class InterceptedBackups(IBackupApi inner, CallInterceptor calls) : IBackupApi
{
    public async Task<JobReport> SyncAsync(
        ResourceKey resource,
        Password token,
        SyncRequest request,
        CancellationToken cancellationToken
    )
    {
        Task<JobReport> SendAsync() => inner.SyncAsync(resource, token, request, cancellationToken);
        await calls.BeforeReadAsync(cancellationToken);
        if (request is { Cancel: false, CheckpointRequest: null })
            return await SendAsync();
        var operation = request.Cancel ? "cancel" : "request-checkpoint";
        return await calls.WriteAsync(WriteChannel.Backup, operation, resource.ToString(), SendAsync);
    }
}
