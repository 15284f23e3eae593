include(${PROJECT_SOURCE_DIR}/common/cmake/Embed.cmake)
ballast_library(coordinator_web SOURCES assets.cpp)
ballast_embed(ballast_coordinator_web kIndexHtml index.html ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kPageCss page.css ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kPageJs page.js ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kLiveJs live.js ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kIconSvg icon.svg ballast::coordinator::embedded)

file(GLOB_RECURSE console_sources CONFIGURE_DEPENDS console/* vendor/*)
set(bundle ${CMAKE_CURRENT_BINARY_DIR}/console)
add_custom_command(OUTPUT ${bundle}.js ${bundle}.css
  COMMAND ${CMAKE_COMMAND} -E env NODE_PATH=vendor
    ${BALLAST_ESBUILD} console/main.tsx --bundle --minify --log-level=warning --outfile=${bundle}.js
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  DEPENDS ${console_sources} tsconfig.json VERBATIM)
ballast_embed(ballast_coordinator_web kConsoleJs ${bundle}.js ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kConsoleCss ${bundle}.css ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kPreactLicense vendor/preact/LICENSE ballast::coordinator::embedded)
ballast_embed(ballast_coordinator_web kUplotLicense vendor/uplot/LICENSE ballast::coordinator::embedded)
