namespace GitOpsKafka.Worker.Writes;

/// <summary>Registers the recording of writes and the ownership check.</summary>
internal static class WriteServices
{
    /// <summary>
    /// Decorates the clients of Kafka, Kafka Connect and Kubernetes, so that no loop can write without an event. Call it
    /// after those clients are registered.
    /// </summary>
    public static IServiceCollection AddWriteRecording(this IServiceCollection services) =>
        services
            .AddSingleton<WriteRecorder>()
            .Decorate<IKubernetesApi, IServiceProvider>(
                (inner, provider) => new RecordedKubernetes(inner, new(provider.GetRequiredService<WriteRecorder>))
            )
            .Decorate<IKafkaAdminProvider, WriteRecorder>((inner, recorder) => new RecordedKafka(inner, recorder))
            .Decorate<IConnectApiProvider, WriteRecorder>((inner, recorder) => new RecordedConnects(inner, recorder));

    /// <summary>
    /// Decorates the Kubernetes client, so that no controller or loop can write a foreign object. Call it after that
    /// client is registered.
    /// </summary>
    public static IServiceCollection AddOwnershipCheck(this IServiceCollection services) =>
        services
            .AddSingleton<NameConflicts>()
            .Decorate<IKubernetesApi, NameConflicts>((inner, conflicts) => new OwnedKubernetes(inner, conflicts));
}
