using Deque.AxeCore.Commons;
using GitOpsKafka.TestCluster;
using Microsoft.Playwright;

namespace GitOpsKafka.Tests.Support.Consoles;

/// <summary>
/// Drives the console in headless Chromium, against the demo or a real installation. It records script errors,
/// violations of the content security policy and requests to other origins. Not thread-safe.
/// </summary>
internal sealed class ConsoleBrowser : IAsyncDisposable
{
    /// <summary>The path of a page that does not exist. Its status 404 does not count as a problem.</summary>
    public const string MissingPage = "/no-such-page";

    private const float TimeoutMs = 60_000;

    private static readonly string[] Arguments =
    [
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
    ];

    private static readonly string AxeScript = new BundledAxeScriptProvider().GetScript();

    private readonly ConcurrentQueue<string> _problems = new();
    private readonly IPlaywright _playwright;
    private readonly IBrowser _browser;
    private readonly Uri _url;
    private readonly Uri? _issuer;

    private ConsoleBrowser(IPlaywright playwright, IBrowser browser, Uri url, Uri? issuer)
    {
        _playwright = playwright;
        _browser = browser;
        _url = url;
        _issuer = issuer;
    }

    /// <param name="url">The first URL of each session. It may contain a token.</param>
    /// <param name="issuer">The OIDC issuer of the test, whose CA the browser does not know; null for no login.</param>
    public static async Task<ConsoleBrowser> StartAsync(Uri url, Uri? issuer = null)
    {
        Assertions.SetDefaultExpectTimeout(TimeoutMs);
        var playwright = await Playwright.CreateAsync();
        try
        {
            var options = new BrowserTypeLaunchOptions
            {
                ExecutablePath = TestDependencies.Current.Chromium,
                Args = Arguments,
            };
            return new ConsoleBrowser(playwright, await playwright.Chromium.LaunchAsync(options), url, issuer);
        }
        catch
        {
            playwright.Dispose();
            throw;
        }
    }

    /// <summary>Closes the previous session, and opens the overview in a new one without cookies.</summary>
    /// <param name="bearerToken">The token for a console that requires a login.</param>
    public async Task<IPage> OpenAsync(bool hasScript = true, string? bearerToken = null)
    {
        foreach (var previous in _browser.Contexts.ToList())
            await previous.CloseAsync();
        _problems.Clear();
        var origin = _url.GetLeftPart(UriPartial.Authority);
        var context = await _browser.NewContextAsync(
            new BrowserNewContextOptions
            {
                BaseURL = origin,
                IgnoreHTTPSErrors = _issuer is not null,
                JavaScriptEnabled = hasScript,
                ViewportSize = new ViewportSize { Width = 1440, Height = 900 },
                // Without animations, an idle page uses no CPU.
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        context.SetDefaultTimeout(TimeoutMs);
        if (bearerToken is not null)
            await context.SetExtraHTTPHeadersAsync([new("Authorization", $"Bearer {bearerToken}")]);
        var page = await context.NewPageAsync();
        page.PageError += (_, error) => _problems.Enqueue($"{page.Url}: {error}");
        // Chromium reports a violation of the content security policy as an error in its console.
        page.Console += (_, message) =>
        {
            if (
                message.Type is "error" or "warning"
                && !message.Location.Contains(MissingPage, StringComparison.Ordinal)
            )
                _problems.Enqueue($"{page.Url}: {message.Text} ({message.Location})");
        };
        page.Request += (_, request) =>
        {
            var isLogin = request.IsNavigationRequest && _issuer?.IsBaseOf(new Uri(request.Url)) == true;
            if (!isLogin && !request.Url.StartsWith($"{origin}/", StringComparison.Ordinal))
                _problems.Enqueue($"{page.Url} requested {request.Url}");
        };
        await page.GotoAsync(_url.AbsoluteUri);
        return page;
    }

    /// <summary>
    /// Follows the links of the console as a user would, and opens one page of each view that it finds. It checks each
    /// page, its JSON and, in both themes, its accessibility.
    /// </summary>
    /// <param name="page">The result of <see cref="OpenAsync"/>, after a login if one is required.</param>
    /// <returns>
    /// The <see cref="ConsoleViews.Patterns"/> that no link leads to, because the platform has no such resource.
    /// </returns>
    public async Task<IReadOnlyList<string>> VisitEveryViewAsync(IPage page, bool checksAccessibility = true)
    {
        var found = new HashSet<string>(StringComparer.Ordinal) { "/", "/search" };
        var pending = new Queue<string>(["/", "/search?q=o"]);
        while (pending.TryDequeue(out var url))
        {
            await VisitAsync(page, url);
            if (checksAccessibility)
                await CheckAccessibilityAsync(page);
            var links = await page.EvalOnSelectorAllAsync<string[]>(
                "a[href^='/']",
                "all => all.map(a => a.getAttribute('href'))"
            );
            foreach (var link in links.Select(link => new Uri(_url, link)))
            {
                var pattern = ConsoleViews.PatternOf(link.AbsolutePath);
                if (pattern is null && !link.AbsolutePath.StartsWith("/api/v1/", StringComparison.Ordinal))
                    _problems.Enqueue($"{url} links to {link.PathAndQuery}, which is not a view");
                if (pattern is not null && found.Add(pattern))
                    pending.Enqueue(link.PathAndQuery);
            }
        }

        AssertNoProblems();
        return [.. ConsoleViews.Patterns.Except(found, StringComparer.Ordinal)];
    }

    /// <summary>Opens a page, and checks that it fits the window and has no violation of any impact.</summary>
    public async Task CheckStrictlyAsync(IPage page, string url)
    {
        await VisitAsync(page, url);
        await page.EvalOnSelectorAllAsync("main details", "all => all.forEach(details => { details.open = true; })");
        await CheckAccessibilityAsync(page, isStrict: true);
        var overflow = await page.Locator("html").EvaluateAsync<int>("root => root.scrollWidth - root.clientWidth");
        if (overflow > 0)
            _problems.Enqueue($"{url} is {overflow} px wider than the window");
    }

    /// <summary>Records the violations that axe finds in the light and the dark theme.</summary>
    /// <param name="isStrict">Whether all violations count, and not only the serious and critical ones.</param>
    public async Task CheckAccessibilityAsync(IPage page, bool isStrict = false)
    {
        // RunAxe would open a second page and load axe twice for each theme, to support frames.
        await page.EvaluateAsync(AxeScript);
        var violations = await page.EvaluateAsync<string[]>(
            """
            async (isStrict) => {
              // The themes differ only in their colors. The rule "region" is slow, and its violations are not serious.
              const optionsByTheme = {
                light: { rules: { region: { enabled: isStrict } } },
                dark: { runOnly: ["color-contrast", "link-in-text-block"] },
              };
              const common = { resultTypes: ["violations"], selectors: false, preload: false };
              const found = [];
              for (const [theme, options] of Object.entries(optionsByTheme)) {
                applyTheme(theme);
                const result = await axe.run({ ...options, ...common });
                for (const { id, impact, nodes } of result.violations) {
                  if (!isStrict && impact !== "serious" && impact !== "critical") continue;
                  found.push(`(${theme}) ${id}: ${nodes[0].html}\n${nodes[0].failureSummary}`);
                }
              }
              applyTheme(null);
              return found;
            }
            """,
            isStrict
        );
        foreach (var violation in violations)
            _problems.Enqueue($"{page.Url} {violation}");
    }

    public void AssertNoProblems() => Assert.True(_problems.IsEmpty, string.Join('\n', _problems));

    public async ValueTask DisposeAsync()
    {
        await _browser.DisposeAsync();
        _playwright.Dispose();
    }

    private async Task VisitAsync(IPage page, string url)
    {
        var response = await page.GotoAsync(url);
        // Pause the live updates, which could replace an element while axe examines it.
        await page.Keyboard.PressAsync("p");
        if (response?.Status != 200 || await page.Locator("main h1").CountAsync() != 1)
            _problems.Enqueue($"{url} returned {response?.Status}: {await page.InnerTextAsync("body")}");
        var jsonStatus = await page.EvaluateAsync<int>(
            """
            async () => {
              const response = await fetch(document.getElementById("api-link").href);
              await response.json();
              return response.status;
            }
            """
        );
        if (jsonStatus != 200)
            _problems.Enqueue($"the JSON of {url} returned {jsonStatus}");
    }
}
