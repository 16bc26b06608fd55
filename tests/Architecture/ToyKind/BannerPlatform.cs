using System.Runtime.CompilerServices;
using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>The platform of the demo, with the registration of <see cref="Banner"/> and nothing else added.</summary>
internal sealed class BannerPlatform() : EmbeddedPlatform(TimeProvider.System)
{
    public NoticeBoards Boards { get; } = new();

    /// <summary>Runs before any test of this assembly, because the kinds are fixed when they are first read.</summary>
    [ModuleInitializer]
    internal static void RegisterKind() => ResourceKinds.Register(BannerKind.Instance);

    protected override void Configure(HostApplicationBuilder builder)
    {
        base.Configure(builder);
        builder
            .Services.AddSingleton(Boards)
            .AddKindController<BannerController>()
            .AddKindObserver<BannerObserver>()
            .AddLoop<BannerViewLoop>();
    }
}
