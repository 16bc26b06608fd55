using GitOpsKafka.Queries.Operations;
using GitOpsKafka.Queries.Overview;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Ui.Pages.Overview;

/// <summary>The services and routes of the pages about the platform as a whole.</summary>
internal static class OverviewRoutes
{
    public const string SourcePageParameter = "sourcePage";

    public static void AddOverviewPages(this IServiceCollection services)
    {
        services.AddSingleton<ProcessMonitor>().AddSingleton<AttentionScanner>();
        services.AddSingleton<AttentionQuery>();
        services.AddSingleton<OperationListQuery>();
        services.AddSingleton<OverviewQuery>();
        services.AddSingleton<SearchQuery>();
    }

    public static void MapOverviewPages(this IEndpointRouteBuilder routes)
    {
        routes.MapView<OverviewPage, OverviewQuery, OverviewView>(Links.Overview, (query, request) =>
            query.Run(request.Viewer, request.PageNumber("page"), request.PageNumber(SourcePageParameter))
        );
        routes.MapView<AttentionPage, AttentionQuery, AttentionView>(Links.Attention, (query, request) =>
            query.Run(request.Viewer, request.List, request.Query("type"))
        );
        routes.MapView<OperationsPage, OperationListQuery, OperationList>(Links.Operations, (query, request) =>
            query.Run(request.Viewer, request.List, request.Query("phase"))
        );
        routes.MapView<SearchPage, SearchQuery, SearchView>(Links.Search, (query, request) =>
            query.Run(request.Viewer, request.List, request.Query("kind"))
        );
    }
}
