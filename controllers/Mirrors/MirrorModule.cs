using GitOpsKafka.Controllers.Connect;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>Registers the services that reconcile KafkaMirrors.</summary>
internal static class MirrorModule
{
    public static IServiceCollection AddMirrorModule(this IServiceCollection services) =>
        services
            .AddKindController<MirrorController>()
            .AddSingleton<MirrorConnectionReader>()
            .AddSingleton<MirrorSecretWriter>()
            .AddSingleton<IMountCleaner, MirrorSecretCleaner>()
            .AddSingleton<MirrorProgressReader>()
            .AddSingleton<MirrorRetentionWatch>()
            .AddSingleton<MirrorGapTracker>()
            .AddSingleton<MirrorMetrics>()
            .AddSingleton<MirrorMonitor>()
            .AddSingleton<MirrorRemover>()
            .AddLoop<MirrorLoop>()
            .AddLoop<MirrorRemovalLoop>();
}
