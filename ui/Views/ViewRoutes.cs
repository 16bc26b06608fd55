using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Ui.Views;

/// <summary>Maps views to routes.</summary>
internal static class ViewRoutes
{
    /// <summary>
    /// Maps a view to <c>GET pattern</c>, which returns the page, and to <c>GET /api/v1/pattern</c>, which returns its
    /// model as JSON.
    /// </summary>
    /// <param name="load">
    /// Runs the query, which is a registered service. It returns null, for status 404, if the subject does not exist
    /// or the viewer may not read it.
    /// </param>
    public static void MapView<TPage, TQuery, TModel>(
        this IEndpointRouteBuilder routes,
        string pattern,
        Func<TQuery, ViewRequest, TModel?> load
    )
        where TPage : ViewPage<TModel>
        where TQuery : notnull
        where TModel : class =>
        routes.MapAsyncView<TPage, TQuery, TModel>(pattern, (query, request) => Task.FromResult(load(query, request)));

    /// <inheritdoc cref="MapView"/>
    public static void MapAsyncView<TPage, TQuery, TModel>(
        this IEndpointRouteBuilder routes,
        string pattern,
        Func<TQuery, ViewRequest, Task<TModel?>> load
    )
        where TPage : ViewPage<TModel>
        where TQuery : notnull
        where TModel : class
    {
        var responder = routes.ServiceProvider.GetRequiredService<ViewResponder>();
        routes.MapGet(pattern, RespondAsync);
        routes.MapGet(Links.Api + pattern, RespondAsync);

        Task RespondAsync(HttpContext context) =>
            responder.RespondAsync<TPage, TModel>(context, request =>
                load(context.RequestServices.GetRequiredService<TQuery>(), request)
            );
    }

    /// <summary>Responds with the not-found page to every GET request that matches no other route.</summary>
    public static void MapNotFound(this IEndpointRouteBuilder routes)
    {
        var responder = routes.ServiceProvider.GetRequiredService<ViewResponder>();
        routes.MapGet("/{**path}", responder.RespondNotFoundAsync).WithOrder(int.MaxValue);
    }
}
