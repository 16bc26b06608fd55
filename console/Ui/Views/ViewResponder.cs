using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Pages.Errors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui.Views;

/// <summary>
/// Resolves the viewer, runs a query, and writes its model or its error as HTML or JSON. The response is complete
/// before its first byte is sent, so a failure never leaves half a page. Thread-safe.
/// </summary>
internal sealed class ViewResponder(IViewerResolver viewers, TimeProvider time, ILoggerFactory loggers)
{
    private readonly ILogger _logger = loggers.CreateLogger<ViewResponder>();

    public async Task RespondAsync<TPage, TModel>(HttpContext context, Func<ViewRequest, Task<TModel?>> load)
        where TPage : ViewPage<TModel>
        where TModel : class
    {
        Viewer? viewer = null;
        ViewError error;
        try
        {
            viewer = await viewers.ResolveAsync(context);
            if (viewer is not null && await load(RequestOf(context, viewer)) is { } model)
            {
                await WriteAsync<TPage, TModel>(context, viewer, model, StatusCodes.Status200OK);
                return;
            }

            error = viewer is null ? ViewError.NotSignedIn : ViewError.NotFound;
        }
        catch (InvalidQueryException invalid)
        {
            error = new ViewError(StatusCodes.Status400BadRequest, "Invalid request", invalid.Message);
        }
        catch (Exception failure) when (!context.RequestAborted.IsCancellationRequested && !context.Response.HasStarted)
        {
            // The exception can name resources that the viewer may not read, so only the log gets it.
            _logger.ViewFailed(context.GetEndpoint()?.DisplayName, context.TraceIdentifier, failure);
            error = new ViewError(
                StatusCodes.Status500InternalServerError,
                "This view failed",
                $"Reload the page. If it fails again, search the log of the console for {context.TraceIdentifier}."
            );
        }

        await WriteErrorAsync(context, viewer, error);
    }

    public Task RespondNotFoundAsync(HttpContext context) =>
        RespondAsync<ErrorPage, ViewError>(context, _ => Task.FromResult<ViewError?>(null));

    /// <param name="viewer">Null if the request has no valid session.</param>
    public Task WriteErrorAsync(HttpContext context, Viewer? viewer, ViewError error) =>
        WriteAsync<ErrorPage, ViewError>(context, viewer, error, error.Status);

    private static ViewRequest RequestOf(HttpContext context, Viewer viewer) =>
        new(
            viewer,
            name => context.GetRouteValue(name) as string,
            name => context.Request.Query[name] is [.., var last] ? last : null
        )
        {
            CancellationToken = context.RequestAborted,
        };

    private async Task WriteAsync<TPage, TModel>(HttpContext context, Viewer? viewer, TModel model, int status)
        where TPage : ViewPage<TModel>
        where TModel : class
    {
        var isApi = context.Request.Path.StartsWithSegments(Links.Api, StringComparison.OrdinalIgnoreCase);
        var body = isApi ? ViewJson.Serialize(model) : await RenderAsync<TPage, TModel>(context, viewer, model);
        var jsonType = model is ViewError ? "application/problem+json" : "application/json";
        context.Response.StatusCode = status;
        context.Response.ContentType = $"{(isApi ? jsonType : "text/html")}; charset=utf-8";
        context.Response.Headers.CacheControl = "no-store";
        await context.Response.WriteAsync(body, context.RequestAborted);
    }

    private async Task<string> RenderAsync<TPage, TModel>(HttpContext context, Viewer? viewer, TModel model)
        where TPage : ViewPage<TModel>
        where TModel : class
    {
        RenderFragment page = builder =>
        {
            builder.OpenComponent<TPage>(0);
#pragma warning disable MA0115 // The analyzer does not look for parameters in the constraint of a type parameter.
            builder.AddComponentParameter(1, nameof(ViewPage<>.Model), model);
#pragma warning restore MA0115
            builder.CloseComponent();
        };
        var parameters = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            [nameof(CascadingValue<>.Value)] = new PageContext(context.Request, viewer, time.GetUtcNow()),
            [nameof(CascadingValue<>.IsFixed)] = true,
            [nameof(CascadingValue<>.ChildContent)] = page,
        };
        await using var renderer = new HtmlRenderer(context.RequestServices, loggers);
        return await renderer.Dispatcher.InvokeAsync(async () =>
        {
            var root = await renderer.RenderComponentAsync<CascadingValue<PageContext>>(
                ParameterView.FromDictionary(parameters)
            );
            return $"<!DOCTYPE html>\n{DirectionControls.Escape(root.ToHtmlString())}";
        });
    }
}
