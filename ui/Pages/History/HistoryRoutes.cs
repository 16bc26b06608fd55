using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Views;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Ui.Pages.History;

/// <summary>The services and routes of the pages about commits, changes and the audit log.</summary>
internal static class HistoryRoutes
{
    public static void AddHistoryPages(this IServiceCollection services)
    {
        services.AddAuditIndex();
        services.AddSingleton<CommitListQuery>();
        services.AddSingleton<CommitQuery>();
        services.AddSingleton<ChangeListQuery>();
        services.AddSingleton<ChangeQuery>();
        services.AddSingleton<AuditLogQuery>();
        services.AddSingleton<EventQuery>();
        services.AddSingleton<PastStateViewQuery>();
        services.AddSingleton<VerificationQuery>();
    }

    public static void MapHistoryPages(this IEndpointRouteBuilder routes)
    {
        routes.MapView<CommitsPage, CommitListQuery, CommitListView>(Links.Commits, (query, request) =>
            query.Run(request.Viewer, request.List, request.Query("state"), request.Query("source"))
        );
        routes.MapView<CommitPage, CommitQuery, CommitView>("/commits/{sha}", (query, request) =>
            query.Run(request.Viewer, request.Route("sha"), request.List, request.Query("state"))
        );
        routes.MapView<ChangesPage, ChangeListQuery, ChangeListView>(Links.Changes, (query, request) =>
            query.Run(
                request.Viewer,
                request.List,
                request.Query("resource"),
                request.Query("state"),
                request.Query("cause"),
                request.Query("field")
            )
        );
        routes.MapView<ChangePage, ChangeQuery, ChangeView>("/changes/{id}", (query, request) =>
            query.Run(request.Viewer, request.Route("id"), request.List)
        );
        routes.MapView<AuditLogPage, AuditLogQuery, AuditLogView>(Links.Audit, (query, request) =>
            query.Run(request.Viewer, request.List, SearchOf(request))
        );
        routes.MapView<EventPage, EventQuery, EventView>("/audit/events/{id}", (query, request) =>
            query.Run(request.Viewer, request.Route("id"))
        );
        routes.MapView<PastStatePage, PastStateViewQuery, PastStateView>("/audit/state", (query, request) =>
            query.Run(request.Viewer, request.Query("resource"), request.Query("at"), request.List)
        );
        routes.MapView<VerificationPage, VerificationQuery, VerificationView>(Links.Verification, (query, request) =>
            query.Run(request.Viewer, request.PageNumber("page"), request.PageNumber("chains"))
        );
    }

    private static AuditSearch SearchOf(ViewRequest request) =>
        new(
            request.Query("person"),
            request.Query("resource"),
            request.Query("commit"),
            request.Query("type"),
            request.Query("from"),
            request.Query("to")
        );
}
