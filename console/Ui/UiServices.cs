using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Overview;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sla;
using GitOpsKafka.Ui.Live;
using GitOpsKafka.Ui.Pages.Resources;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Ui;

/// <summary>Adds the console to a web application.</summary>
public static class UiServices
{
    /// <summary>
    /// Registers the services that the pages share. The host registers a <see cref="TimeProvider"/>, an
    /// <see cref="IViewerResolver"/> and the data sources, and runs the watch caches. Each
    /// <see cref="Queries.DataSourceProblem"/> that it registers appears at the top of every page.
    /// </summary>
    public static IServiceCollection AddUi(this IServiceCollection services)
    {
        services.AddRoutingCore();
        services.AddSingleton<LiveUpdates>();
        services.AddHostedService<WatchCacheRelay>();
        services.AddSingleton<LiveStream>();
        services.AddSingleton<LiveResources>();
        services.AddSingleton<ViewResponder>();
        services.AddAuditIndex();
        services.TryAddSingleton<LoopSupervisor>();
        services.AddHostedService<ResourceLoops>();
        services.AddSingleton<KafkaStatePoller>();
        services.AddSingleton<ConsumerLagPoller>();
        services.AddSingleton<ConsumerGroups>();
        services.AddSingleton<SlaHistoryCache>();
        services.AddSingleton<ProcessMonitor>();
        services.AddSingleton<SlaQuery>();
        services.AddSingleton<ResourceViewQuery>();
        services.AddSingleton<AttentionScanner>();
        return services;
    }

    /// <summary>Maps the pages, their JSON routes and the assets.</summary>
    /// <returns>The group of all routes except the assets, to which the host can add authorization.</returns>
    public static RouteGroupBuilder MapUi(this IEndpointRouteBuilder routes)
    {
        StaticAssets.Map(routes);
        var views = routes.MapGroup("");
        views.MapGet(Links.Live, routes.ServiceProvider.GetRequiredService<LiveStream>().RunAsync);
        new ViewRoutes(views).MapAll();
        return views;
    }
}
