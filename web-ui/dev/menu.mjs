/** Selects an item of one of the page's menus. */
export async function chooseFromMenu(page, menu, item) {
  await page.getByRole("button", { name: menu, exact: true }).click();
  await page.getByRole("menuitem", { name: item, exact: true }).click();
}
