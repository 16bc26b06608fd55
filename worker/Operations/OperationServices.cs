namespace GitOpsKafka.Worker.Operations;

/// <summary>Registers the services that keep the records of operations.</summary>
internal static class OperationServices
{
    public static IServiceCollection AddOperationRecords(this IServiceCollection services) =>
        services
            .AddSingleton<OperationStore>()
            .AddSingleton<OperationRunner>()
            .AddSingleton<OperationRecorder>()
            .AddLoop<OperationLoop>();
}
