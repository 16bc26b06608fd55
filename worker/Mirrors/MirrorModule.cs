using GitOpsKafka.Worker.Connect;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>Registers the services that reconcile KafkaMirrors.</summary>
internal static class MirrorModule
{
    public static IServiceCollection AddMirrorModule(this IServiceCollection services) =>
        services
            .AddKindController<MirrorController>()
            .AddSingleton<MirrorConnectionReader>()
            .AddSingleton<MirrorSecretWriter>()
            .AddSingleton<IMountCleaner, MirrorSecretCleaner>()
            .AddTransient<MirrorProgressReader>()
            .AddTransient<MirrorRetentionWatch>()
            .AddTransient<MirrorGapTracker>()
            .AddTransient<MirrorMonitor>()
            .AddSingleton<Func<MirrorMonitor>>(provider => provider.GetRequiredService<MirrorMonitor>)
            .AddSingleton<MirrorMetrics>()
            .AddLoop<MirrorLoop>()
            .AddLoop<MirrorRemovalLoop>();
}
