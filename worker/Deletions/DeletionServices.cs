using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>Registers the deletion gate, the approvals and the deletion delay.</summary>
internal static class DeletionServices
{
    /// <summary>
    /// Decorates the clients, so that no controller or loop can destroy anything without the gate. Call it after the
    /// clients are registered.
    /// </summary>
    public static IServiceCollection AddDeletionGate(this IServiceCollection services) =>
        services
            .AddSingleton<DeletionCheck>()
            .AddHostedService(provider => provider.GetRequiredService<DeletionCheck>())
            .AddSingleton<ConfirmationInbox>()
            .AddSingleton<WriteGate>()
            .AddSingleton<DeletionMarker>()
            .AddSingleton<DeletionGate>()
            .AddSingleton<DependentRemovals>()
            .AddSingleton<DeletionSteps>()
            .AddSingleton<DelayReporter>()
            .AddSingleton<DelayRecorder>()
            .AddSingleton<ApprovalReporter>()
            .AddSingleton<ApprovalGuard>()
            .AddSingleton<ReceivedApprovals>()
            .AddLoop<ApprovalLoop>()
            .AddLoop<DelayLoop>()
            .AddLoop<ObserveModeLoop>()
            .Decorate<IKafkaAdminProvider, DeletionGate>((inner, gate) => new GatedKafka(inner, gate))
            .Decorate<IConnectApiProvider, DeletionGate>((inner, gate) => new GatedConnects(inner, gate))
            .Decorate<IKubernetesApi, IServiceProvider>(
                (inner, provider) => new GatedKubernetes(inner, provider.GetRequiredService<DeletionGate>)
            );
}
